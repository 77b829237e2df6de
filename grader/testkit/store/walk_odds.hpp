// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The adversary's fixed probabilities, in percent. Those that differ between walks are in
// WalkWeights (walk_plan.hpp).
//
// No value can fail a right design, since a Walk takes only legal steps. They decide how soon a
// wrong design fails. After a change, run `./grade prove --full 3k` and the stage `projects`.
// Thread rule: constants.
#pragma once

#include <cstdint>

namespace testkit::store::odds {

using Percent = std::uint32_t;

// The kind of a walk. Each is a share of the walks that the kinds before it leave.

// One node serves requests before and after a restart (walk_restarts.hpp).
constexpr Percent restart_walk = 12;
// Only a long walk makes a design compact its log, and it costs as much as seven others.
constexpr Percent long_walk = 2;
// Two proposers race through their rounds. Bugs of this kind need many right choices in a row.
constexpr Percent duel = 33;
// Leaders follow each other without other faults, which would hide a commit that comes too early.
constexpr Percent succession = 30;

// The group of a phase.

// Members of the last group are seldom drawn again, so that two majorities barely overlap.
constexpr Percent keep_member = 35;
// The last favourite probably leads, and with it in the group there would be no election.
constexpr Percent keep_favourite = 15;
// A node that was cut off brings its unfinished work back.
constexpr Percent rival_returns = 60;
// It is more often urged to lead if it was in the last group, because it has caught up then.
constexpr Percent informed_rival_leads = 80;
constexpr Percent absent_rival_leads = 40;
// A phase with all nodes lets stragglers catch up, so that any of them can win the next election.
constexpr Percent whole_cluster = 15;

// The end of a phase.

// Neither moment is better: a cut at a proposal strands a value, and one at a broadcast a leader.
constexpr Percent cut_at_proposal = 50;
// Some phases stop after a few steps, at a moment that no goal describes.
constexpr Percent short_phase = 10;
// A broadcast or an answer is often passed over, so that later rounds are interrupted too.
constexpr Percent cut_at_this_broadcast = 60;
constexpr Percent stall_at_this_answer = 20;
// The round after a timeout is mostly an election, whose answers are votes or promises.
constexpr Percent stall_after_timeout = 70;
// A value that goes to one node may only be on its way to the leader, or may start down a chain.
constexpr Percent cut_at_first_copy = 40;
// A few more messages arrive before the cut, so that a majority may have a value and not know it.
constexpr Percent late_cut = 15;
// Two of five nodes are the largest minority, which a wrong count most easily takes for a quorum.
constexpr Percent cut_off_two = 85;
// The next phase has to do without the nodes that know most.
constexpr Percent exclude_minority = 30;
constexpr Percent exclude_replier = 30;
// A rival mostly stays the same for several phases, as in figure 8 of the Raft paper.
constexpr Percent replace_rival = 30;
// A deposed leader may answer from its stale state.
constexpr Percent ask_former_replier = 30;

// Stalled links.

// Mostly the answers stall, so that the node begins its next round late. Otherwise its own messages
// do.
constexpr Percent stall_after_send = 30;
// The sender of a stalled answer may forget it in a restart, and tell a rival the opposite.
constexpr Percent crash_after_stalled_answer = 40;
// The node that has replied knows the outcome, and would correct the stalled round.
constexpr Percent exclude_replier_for_stalled = 85;
// Stalled messages do most harm once a client has been told something that they can undo.
constexpr Percent resume_after_reply = 80;
constexpr Percent resume_early = 10;
// A node that has just begun a round may count an answer from an earlier one.
constexpr Percent resume_at_cut = 30;

// The steps within a phase.

// Some designs elect on a timeout and others on a request, so either may come first.
constexpr Percent request_first = 50;
// If nobody answers the favourite, its log may be too old to win, and another member tries.
constexpr Percent replace_ignored_favourite = 70;
// Skipping heartbeats reaches a failure detector's timeout, but loses a leader's retransmissions.
constexpr Percent skip_heartbeats = 50;
// A batch is mostly sent at once. Otherwise the next request joins it.
constexpr Percent flush_batch = 60;
// A client that follows a redirect out of the group leaves the group without work.
constexpr Percent hold_redirect = 80;
// An old message is one that never arrived, or any earlier one, which is mostly a duplicate.
constexpr Percent old_message_was_held = 40;
// An echo has gaps, since the newer of two duplicates often repairs what the older one broke.
constexpr Percent echo_message = 75;
// Timers mostly fire in their order, but the contract lets any of them be late.
constexpr Percent timer_overtakes = 25;
// A stray request fills the favourite's pipeline, or makes another node compete.
constexpr Percent stray_request_to_favourite = 50;

// Requests.

// Most clients keep waiting, so that a later leader can still give them a wrong answer.
constexpr Percent reuse_busy_client = 20;
// A cas from an unacknowledged value reveals whether that write took effect.
constexpr Percent chained_cas = 15;
// Most gets look for a lost write. The others may see a write that is not yet committed.
constexpr Percent read_newest_key = 30;

// The episodes of a walk with restarts.

// Some designs take a shorter way once a node has served a request.
constexpr Percent serve_before_episode = 30;
// If the first life is as young as the second, their counters have the same values.
constexpr Percent short_life = 60;
// A fast quorum needs every answer. Otherwise some node should miss the first life.
constexpr Percent first_life_reaches_all = 40;
// The node then forgets its own vote, which would keep it from proposing another value.
constexpr Percent first_life_ends_at_sync = 60;
// Such a write makes the old answers stale, but it also ends the round that they belong to.
constexpr Percent write_between_lives = 20;
// Without peers, only old answers can complete the node's rounds.
constexpr Percent second_life_alone = 55;
// Old answers may also complete one round, and new ones the next.
constexpr Percent repeat_answers_in_group = 30;

}  // namespace testkit::store::odds
