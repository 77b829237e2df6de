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
// Only a long walk makes a design compact its log, and it costs as much as seven others.
constexpr Percent long_walk = 2;
// Two proposers race through their rounds. Bugs of this kind need many right choices in a row.
constexpr Percent duel = 33;
// A series of leader changes with no other faults, because those would hide a premature commit.
constexpr Percent succession = 30;

// The group of a phase.

// Members of the last group are seldom drawn again, so that two majorities barely overlap.
constexpr Percent keep_member = 35;
// The last favourite is probably the leader. If it stayed in the group, there would be no election.
constexpr Percent keep_favourite = 15;
// A node that was cut off brings its unfinished work back.
constexpr Percent rival_returns = 60;
// The returning rival becomes the favourite more often if it was in the last group, because then it
// has caught up.
constexpr Percent informed_rival_leads = 80;
constexpr Percent absent_rival_leads = 40;
// A phase with all nodes lets stragglers catch up, so that any of them can win the next election.
constexpr Percent whole_cluster = 15;

// The end of a phase.

// Both moments for cutting off a node are equally useful. A cut at a proposal leaves a value in a
// minority, and a cut at a broadcast leaves a leader there.
constexpr Percent cut_at_proposal = 50;
// Some phases stop after a few steps, at a moment that no goal describes.
constexpr Percent short_phase = 10;
// The adversary often lets a broadcast or an answer pass, so that it also interrupts later rounds.
constexpr Percent cut_at_this_broadcast = 60;
constexpr Percent stall_at_this_answer = 20;
// The round after a timeout is mostly an election, whose answers are votes or promises.
constexpr Percent stall_after_timeout = 70;
// Whether to cut as soon as a value is sent to a single node. That message may merely forward the
// request to the leader, or it may be the first hop of chain replication.
constexpr Percent cut_at_first_copy = 40;
// A few more messages arrive before the cut, so that a majority may have a value and not know it.
constexpr Percent late_cut = 15;
// Cut off two of five nodes. That is the largest minority, which a miscount most easily takes for a
// quorum.
constexpr Percent cut_off_two = 85;
// Leave out of the next phase the nodes that know the most: the minority that was cut off, or the
// node that has replied to a client.
constexpr Percent exclude_minority = 30;
constexpr Percent exclude_replier = 30;
// A rival mostly stays the same for several phases, as in figure 8 of the Raft paper.
constexpr Percent replace_rival = 30;
// A deposed leader may answer from its stale state.
constexpr Percent ask_former_replier = 30;

// Stalled links.

// Usually the answers to a node are stalled, so that it begins its next round late. With this
// probability, the messages that it sends are stalled instead.
constexpr Percent stall_after_send = 30;
// The sender of a stalled answer may forget it in a restart, and tell a rival the opposite.
constexpr Percent crash_after_stalled_answer = 40;
// Leave out the node that has replied: it knows the outcome, and would correct the stalled round.
constexpr Percent exclude_replier_for_stalled = 85;
// Stalled messages do the most harm after a client has got a reply, because they may undo the
// result that was reported.
constexpr Percent resume_after_reply = 80;
constexpr Percent resume_early = 10;
// A node that has just begun a round may count an answer from an earlier one.
constexpr Percent resume_at_cut = 30;

// The steps within a phase.

// Some designs elect on a timeout and others on a request, so either may come first.
constexpr Percent request_first = 50;
// If nobody answers the favourite, its log may be too old to win, and another member tries.
constexpr Percent replace_ignored_favourite = 70;
// Skipping heartbeats lets a failure detector time out, but it also drops the retransmissions of a
// leader.
constexpr Percent skip_heartbeats = 50;
// Usually a node's batch timer fires right after a request. Otherwise the next request joins the
// batch.
constexpr Percent flush_batch = 60;
// Hold back a redirect to a node outside the group, because the group would have no request to work
// on if the client followed it.
constexpr Percent hold_redirect = 80;
// An old message is, with this probability, one that was held back. Otherwise it is any earlier
// message, and so usually a duplicate.
constexpr Percent old_message_was_held = 40;
// An echo redelivers a node's recent messages. It skips some, because the newer of two duplicates
// often repairs what the older one broke.
constexpr Percent echo_message = 75;
// Timers mostly fire in their order, but the contract lets any of them be late.
constexpr Percent timer_overtakes = 25;
// A stray request fills the favourite's pipeline, or makes another node compete.
constexpr Percent stray_request_to_favourite = 50;

// Requests.

// A new request seldom replaces a client's open one. Most clients keep waiting, so that a later
// leader can still give them a wrong answer.
constexpr Percent reuse_busy_client = 20;
// A cas from an unacknowledged value reveals whether that write took effect.
constexpr Percent chained_cas = 15;
// Most gets read the key that was answered last, to look for a lost write. The others read the
// newest key, where they may see a write that is not yet committed.
constexpr Percent read_newest_key = 30;

// The episodes of a walk with restarts. The "first life" is a node's run before its crash, and the
// "second life" its run after the restart.

// Some designs use a fast path once a node has served a request.
constexpr Percent serve_before_episode = 30;
// Restart the node before its first life too, so that its counters have the same values in both.
constexpr Percent short_life = 60;
// A fast quorum needs answers from all nodes. For other designs it is better if some node misses
// the messages of the first life.
constexpr Percent first_life_reaches_all = 40;
// A crash during a sync makes the node forget its own vote, which would otherwise keep it from
// proposing another value.
constexpr Percent first_life_ends_at_sync = 60;
// A write by another node between the two lives makes the old answers stale, but it also ends the
// round that they belong to.
constexpr Percent write_between_lives = 20;
// Without peers, only old answers can complete the node's rounds.
constexpr Percent second_life_alone = 55;
// Redeliver the old answers even if the node has peers: they may complete one round, and new
// answers the next.
constexpr Percent repeat_answers_in_group = 30;

}  // namespace testkit::store::odds
