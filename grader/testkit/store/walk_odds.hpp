// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The adversary's fixed probabilities, in percent. The probabilities that differ between walks are
// in WalkWeights (walk_plan.hpp). That header and adversary.hpp explain the terms used here.
//
// No choice of values can make a correct design fail, because a Walk takes only legal steps. The
// values decide how soon a wrong design fails. After a change, run `./grade prove --full 3k` and
// the stage `projects`.
// Thread rule: constants.
#pragma once

#include <cstdint>

namespace testkit::store::odds {

using Percent = std::uint32_t;

// Choosing the kind of walk. The kinds are tried in this order, so each percentage applies to the
// walks that were not given an earlier kind.

// One node serves requests before and after a restart (walk_restarts.hpp).
constexpr Percent restart_walk = 12;
// A long walk. Only long walks make a design compact its log, but each costs as much as seven
// normal walks, so they are rare.
constexpr Percent long_walk = 2;
// A duel: two proposers race through their rounds. Duels are frequent, because a bug in such a race
// shows only after many lucky random choices in a row.
constexpr Percent duel = 33;
// A succession: a series of leader changes. It has no other faults, because those would hide a
// commit that a leader has made too early.
constexpr Percent succession = 30;

// Choosing the group of nodes that are connected in a phase.

// The chance that a node of the previous group is accepted when it is drawn again. It is low, so
// that consecutive majorities barely overlap.
constexpr Percent keep_member = 35;
// The same chance for the previous favourite. That node is probably the leader, and while it stays
// in the group there is no election.
constexpr Percent keep_favourite = 15;
// The chance that a node which was cut off earlier (the rival) rejoins, with its unfinished work.
constexpr Percent rival_returns = 60;
// The chances that the returning rival becomes the favourite. The first applies if the rival was in
// the previous phase's group, and is higher because the rival has then caught up.
constexpr Percent informed_rival_leads = 80;
constexpr Percent absent_rival_leads = 40;
// A phase with all nodes lets stragglers catch up, so that any of them can win the next election.
constexpr Percent whole_cluster = 15;

// Choosing how a phase ends.

// The chance that a node is cut off at a proposal, and not at a broadcast. Both are equally useful:
// the first leaves a value in a minority, and the second leaves a leader in a minority.
constexpr Percent cut_at_proposal = 50;
// The chance that a phase stops after a few steps, at a random moment that no WalkGoal describes.
constexpr Percent short_phase = 10;
// The chance that a given broadcast or answer ends the phase. The adversary often lets one pass, so
// that it also gets to interrupt later rounds.
constexpr Percent cut_at_this_broadcast = 60;
constexpr Percent stall_at_this_answer = 20;
// The chance of stalling an answer that follows a timeout. It is higher, because the round after a
// timeout is usually an election, whose answers are votes or Paxos promises.
constexpr Percent stall_after_timeout = 70;
// Whether to cut as soon as a value is sent to a single node. That message may merely forward the
// request to the leader, or it may be the first hop of chain replication.
constexpr Percent cut_at_first_copy = 40;
// The chance that a few more messages arrive before the cut. A majority of the nodes may then have
// a value without knowing that it has reached a majority.
constexpr Percent late_cut = 15;
// The chance of cutting off two of five nodes, and not just one. Two nodes are the largest
// minority, so a design that miscounts is most likely to mistake them for a quorum.
constexpr Percent cut_off_two = 85;
// The chances that the next phase leaves out the nodes that know the most: the minority that was
// cut off, or the node that has replied to a client.
constexpr Percent exclude_minority = 30;
constexpr Percent exclude_replier = 30;
// The chance that a node which is cut off replaces the current rival. Usually the rival stays the
// same for several phases, as in figure 8 of the Raft paper.
constexpr Percent replace_rival = 30;
// The chance of sending a request to the node that replied in an earlier phase. That node may be a
// deposed leader, which answers from its stale state.
constexpr Percent ask_former_replier = 30;

// Stalled links.

// Usually the answers to a node are stalled, so that it begins its next round late. With this
// probability, the messages that it sends are stalled instead.
constexpr Percent stall_after_send = 30;
// The chance of crashing a peer whose answer may be stalled. A buggy peer forgets that answer in
// the restart, and gives a rival the opposite answer.
constexpr Percent crash_after_stalled_answer = 40;
// While links are stalled, the chance that the next phase leaves out the node that has replied to a
// client. That node knows the outcome, and would correct the stalled round.
constexpr Percent exclude_replier_for_stalled = 85;
// The chances that a phase begins by delivering the stalled messages, after a client has got a
// reply and otherwise. They do the most harm after a reply, because they may undo its result.
constexpr Percent resume_after_reply = 80;
constexpr Percent resume_early = 10;
// The chance of delivering the stalled messages to a node that was just cut off. That node has
// begun a new round, and may wrongly count an answer from an earlier round.
constexpr Percent resume_at_cut = 30;

// The steps within a phase.

// The chance that the favourite gets a request before its first timeout. Some designs start an
// election on a timeout and others on a request, so both orders are needed.
constexpr Percent request_first = 50;
// The chance of choosing another favourite if nobody has answered the current one, whose log may be
// too old to win an election.
constexpr Percent replace_ignored_favourite = 70;
// The chance that a timeout skips heartbeats. Skipping lets a failure detector time out, but it
// also drops a leader's retransmissions, so it is not always done.
constexpr Percent skip_heartbeats = 50;
// The chance that a node's batch timer fires right after a request arrives. If the timer does not
// fire, the next request joins the same batch.
constexpr Percent flush_batch = 60;
// The chance of holding back a redirect that points to a node outside the group. If the client
// followed that redirect, the group would have no request to work on.
constexpr Percent hold_redirect = 80;
// When the adversary delivers an old message, the chance that it picks one that was held back.
// Otherwise it picks any earlier message, which is usually a duplicate.
constexpr Percent old_message_was_held = 40;
// The chance that an echo, which redelivers a node's recent messages, includes a given message.
// Some are skipped, because the newer of two duplicates often repairs what the older one broke.
constexpr Percent echo_message = 75;
// The chance that a randomly fired timer fires out of order. The contract allows any timer to be
// late.
constexpr Percent timer_overtakes = 25;
// The chance that an extra, random request goes to the favourite and fills its pipeline. Otherwise
// the request goes to any node, and may make that node compete with the favourite.
constexpr Percent stray_request_to_favourite = 50;

// Requests.

// The chance that a client abandons its open request for a new one. It is low, because a client
// that keeps waiting can still get a wrong answer from a later leader.
constexpr Percent reuse_busy_client = 20;
// The chance that a cas (compare-and-swap) expects the value of a write that may not have been
// acknowledged. The result of that cas reveals whether the write took effect.
constexpr Percent chained_cas = 15;
// Most gets read the key that was answered last, to look for a lost write. The others read the
// newest key, where they may see a write that is not yet committed.
constexpr Percent read_newest_key = 30;

// The episodes of a walk with restarts. The "first life" is a node's run before its crash, and the
// "second life" its run after the restart.

// The chance that the node serves a request before the episode. Some designs use a fast path only
// after a node has served a request.
constexpr Percent serve_before_episode = 30;
// The chance of restarting the node before its first life too. Its in-memory counters then start
// from the same values in both lives.
constexpr Percent short_life = 60;
// The chance that all nodes are connected in the first life. Designs with a fast quorum need
// answers from all nodes. Bugs of other designs show more easily if some node misses those
// messages.
constexpr Percent first_life_reaches_all = 40;
// The chance that the first life ends with a crash during a sync. The node then forgets its own
// vote, which would otherwise keep it from proposing another value.
constexpr Percent first_life_ends_at_sync = 60;
// The chance that another node serves a write between the two lives. That makes the old answers
// stale, which helps, but it also ends the round that they belong to.
constexpr Percent write_between_lives = 20;
// The chance that the node is cut off from all peers in its second life. Then only the redelivered
// old answers can complete its rounds.
constexpr Percent second_life_alone = 55;
// The chance that the old answers are redelivered although the node is connected to peers in its
// second life. The old answers may then complete one round, and the peers' new answers the next.
constexpr Percent repeat_answers_in_group = 30;

}  // namespace testkit::store::odds
