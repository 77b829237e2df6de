// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "walk_plan.hpp"

namespace testkit::store {

namespace {

constexpr std::uint64_t walk_effort = 1200;
constexpr std::uint64_t long_walk_effort = 8000;
constexpr std::uint64_t duel_effort = 900;  // one race takes only three phases
constexpr std::uint64_t restart_walk_effort = 900;

sim::ActorId draw_member(Dice& dice, std::uint32_t nodes, const WalkPhase& last) {
  for (;;) {
    const sim::ActorId node = dice.one_to(nodes);
    if (last.shunned[node]) continue;
    if (!last.group[node] ||
        dice.percent(node == last.favourite ? odds::keep_favourite : odds::keep_member))
      return node;
  }
}

WalkPhase draw_group(Dice& dice, std::uint32_t nodes, std::uint32_t size, const WalkPhase& last) {
  WalkPhase phase;
  phase.favourite = draw_member(dice, nodes, last);
  phase.rival = last.rival;
  if (last.rival != 0 && last.rival != last.favourite && !last.shunned[last.rival] &&
      dice.percent(odds::rival_returns)) {
    phase.group.set(last.rival);
    if (dice.percent(last.group[last.rival] ? odds::informed_rival_leads
                                            : odds::absent_rival_leads))
      phase.favourite = last.rival;
  }
  phase.group.set(phase.favourite);
  while (phase.group.count() < size) phase.group.set(draw_member(dice, nodes, last));
  return phase;
}

// In a duel, one node's round of messages is held back (stalled) while a rival node finishes a
// newer round. Crashes, stray messages and most other random faults are turned off in a duel,
// because they would end the stalled round before its messages are delivered.
WalkWeights draw_duel_weights(Dice& dice, bool has_cas) {
  return {.effort = duel_effort,
          .clients = 9,
          .window = dice.one_of({1, 4}),
          .replies_max = 1,
          .get = dice.one_of({20, 35}),
          .cas = has_cas ? dice.one_of({30, 80}) : 0,
          .new_key = dice.one_of({30, 100}),
          .new_quorum = dice.one_of({20, 60, 90}),
          .requests = 100,
          .cut_off = dice.one_of({0, 0, 30}),
          .stall = 80};
}

// Leaders are cut off in quick succession, and the next one often gets no request, so that it has
// only the entries of its predecessors to commit. Figure 8 of the Raft paper is such a history.
WalkWeights draw_succession_weights(bool has_cas) {
  return {.effort = walk_effort,
          .clients = 9,
          .window = 4,
          .replies_max = 1,
          .get = 20,
          .cas = has_cas ? 100U : 0U,
          .new_key = 30,
          .requests = 0,
          .cut_off = 62,
          .backlog = 20};
}

}  // namespace

WalkWeights draw_weights(Dice& dice, bool has_cas) {
  const bool is_long = dice.percent(odds::long_walk);
  if (!is_long && dice.percent(odds::duel)) return draw_duel_weights(dice, has_cas);
  if (!is_long && dice.percent(odds::succession)) return draw_succession_weights(has_cas);
  return {.effort = is_long ? long_walk_effort : walk_effort,
          .clients = dice.one_of({3, 9, 9, 9}),
          .window = dice.one_of({1, 2, 4, 16}),
          .replies_max = is_long ? 60 : dice.one_of({1, 1, 2, 4}),
          .get = dice.one_of({20, 35, 50}),
          .cas = has_cas ? dice.one_of({30, 80, 100}) : 0,
          .new_key = dice.one_of({0, 30, 100}),
          .delay = dice.one_of({0, 0, 0, 5, 15}),
          .duplicate = dice.one_of({0, 0, 0, 20}),
          .hurry = dice.one_of({0, 0, 15}),
          .old_message = dice.one_of({0, 0, 3, 15}),
          .stray_timer = dice.one_of({0, 0, 0, 2, 8}),
          .stray_request = dice.one_of({0, 0, 3, 12}),
          .stray_crash = dice.one_of({0, 0, 0, 0, 0, 3}),
          .crash_after_send = dice.one_of({0, 0, 0, 0, 5}),
          .crash = dice.one_of({0, 0, 20, 60}),
          .crash_at_sync = dice.one_of({0, 0, 0, 20, 50}),
          .echo = dice.one_of({0, 60}),
          .minority = dice.one_of({0, 0, 15}),
          .requests = dice.one_of({30, 70}),
          .cut_off = dice.one_of({30, 50, 70}),
          .backlog = dice.one_of({0, 20, 60})};
}

WalkWeights draw_restart_weights(Dice& dice, bool has_cas) {
  return {.effort = restart_walk_effort,
          .clients = 9,
          .window = 1,
          .get = dice.one_of({20, 50}),
          .cas = has_cas ? dice.one_of({0, 30}) : 0,
          .new_key = dice.one_of({30, 100})};
}

WalkPhase draw_phase(Dice& dice, const WalkWeights& weights, std::uint32_t nodes,
                     const WalkPhase& last, bool has_stalled_links) {
  const bool is_minority = dice.percent(weights.minority);
  std::uint32_t size =
      last.shunned.none() && dice.percent(odds::whole_cluster) ? nodes : nodes / 2 + 1;
  if (is_minority) size = dice.one_to(nodes / 2);
  WalkPhase phase = draw_group(dice, nodes, size, last);
  phase.ends_in_stall = !has_stalled_links && dice.percent(weights.stall);
  if (phase.ends_in_stall) {
    phase.goal = dice.percent(odds::stall_after_send) ? WalkGoal::broadcast : WalkGoal::answer;
  } else if (dice.percent(weights.cut_off)) {
    phase.goal = dice.percent(odds::cut_at_proposal) ? WalkGoal::proposal : WalkGoal::broadcast;
  } else {
    phase.replies = dice.one_to(weights.replies_max);
    // A phase may have no new requests, so that its leader can commit only the entries that earlier
    // leaders have left unfinished.
    phase.has_requests = last.goal == WalkGoal::replies || dice.percent(weights.requests);
  }
  if (!phase.has_requests) phase.timeouts_max = 4;
  if (is_minority) phase.timeouts_max = 1;
  phase.steps_max =
      dice.percent(odds::short_phase) ? dice.one_to(5 * nodes) : 25 * nodes * phase.replies;
  return phase;
}

WalkPhase draw_last_phase(Dice& dice, std::uint32_t nodes, const WalkPhase& last) {
  WalkPhase phase = draw_group(dice, nodes, nodes / 2 + 1, last);
  phase.steps_max = 25 * nodes;
  return phase;
}

}  // namespace testkit::store
