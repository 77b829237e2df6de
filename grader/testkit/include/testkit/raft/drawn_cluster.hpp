// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws random cluster configurations for the generated tests that run a single node. That node can
// be any member of the cluster.
//
// Interface:
//   draw_configuration(dice, count)      each node from 1 to count is a voter, a learner or neither
//   draw_invalid_change(dice, count, current)   a change that a leader must refuse as invalid (3f)
//   draw_voter(dice, count, features)    the Config of a random voter in a random cluster. The
//                                        cluster has at least two members, and may be in a joint
//                                        configuration
//   draw_one(dice, items)                a random item. REQUIRES: `items` is not empty
//   draw_order(dice, nodes)              the same nodes, in any order
//   is_majority(config, nodes)           true iff `nodes` are a majority of the voters, and also of
//                                        the old voters in a joint configuration
//   others_of(members, self)             all members but this node, ascending
//   hear_new_leader(node, kept, entries, commit)   a leader of the next term keeps the log up to
//                                        `kept`, and sends these entries after it
//   win_next_election(node)              makes a follower the leader; its first messages as the
//                                        leader stay in node.sent()
// Thread rule: one thread.
#pragma once

#include <testkit/raft/drawn_members.hpp>
#include <testkit/raft/solo.hpp>

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <set>
#include <utility>
#include <vector>

namespace testkit::raft {

inline constexpr std::uint64_t other_leader = 9;  // no drawn configuration names it

template <class Items>
auto draw_one(Dice& dice, const Items& items) {
  return *std::next(items.begin(), static_cast<std::ptrdiff_t>(dice.below(items.size())));
}

inline std::vector<NodeId> draw_order(Dice& dice, std::vector<NodeId> nodes) {
  for (std::size_t i = 0; i < nodes.size(); ++i)
    std::swap(nodes[i], nodes[i + dice.below(nodes.size() - i)]);
  return nodes;
}

inline bool is_majority(const Config& config, const std::set<NodeId>& nodes) {
  return config.configuration.agrees([&](NodeId node) { return nodes.contains(node); });
}

inline Configuration draw_configuration(Dice& dice, std::uint64_t count) {
  const std::uint64_t sure_voter = 1 + dice.below(count);
  Configuration members;
  for (std::uint64_t id = 1; id <= count; ++id) {
    const std::size_t part = id == sure_voter ? 0 : dice.below(4);
    if (part <= 1) members.voters.emplace_back(id);
    if (part == 2) members.learners.emplace_back(id);
  }
  return members;
}

// membership.hpp: "invalid: it names old_voters, or no voters; a list is not strictly ascending, or
// names no_node; a node is voter and learner; or nothing changes."
inline Configuration draw_invalid_change(Dice& dice, std::uint64_t count,
                                         const Configuration& current) {
  const std::size_t fault = dice.below(7);
  if (fault == 0) return current;
  Configuration wanted = draw_configuration(dice, count);
  std::vector<NodeId>& list =
      !wanted.learners.empty() && dice.one_in(2) ? wanted.learners : wanted.voters;
  const auto at = list.begin() + static_cast<std::ptrdiff_t>(dice.below(list.size()));
  const NodeId voter = draw_one(dice, wanted.voters);
  if (fault == 1) wanted.old_voters = current.voters;
  if (fault == 2) wanted.voters.clear();
  if (fault == 3) list.insert(at, NodeId{*at});
  if (fault == 4) list.insert(at, NodeId{count + 1});
  if (fault == 5) list.insert(dice.one_in(2) ? at : list.begin(), patina::raft::no_node);
  if (fault == 6) wanted.learners.insert(std::ranges::lower_bound(wanted.learners, voter), voter);
  return wanted;
}

inline std::vector<NodeId> others_of(const Configuration& members, NodeId self) {
  std::vector<NodeId> others = members.everyone();
  std::erase(others, self);
  return others;
}

inline Config draw_voter(Dice& dice, std::uint64_t count, const Features& features) {
  Configuration members = draw_configuration(dice, count);
  if (dice.one_in(3)) members.old_voters = draw_configuration(dice, count).voters;
  if (members.old_voters == members.voters) members.old_voters.clear();
  const bool is_old_voter = members.is_joint() && dice.one_in(2);
  const NodeId self = draw_one(dice, is_old_voter ? members.old_voters : members.voters);
  if (others_of(members, self).empty()) members.learners.emplace_back(count + 1);
  step("node " + to_string(self) + " is a member of '" + text_of(members) + "'");
  return {.id = self, .configuration = members, .features = features};
}

inline void hear_new_leader(Solo& node, Index kept, std::vector<Entry> entries, Index commit) {
  const Glance now = node.glance();
  const Term kept_term = kept == now.base.index ? now.base.term : node->entry(kept).term;
  node.receive(append(other_leader, now.term.value() + 1, {kept.value(), kept_term.value()},
                      std::move(entries), commit.value()));
  node.sent();
}

inline void win_next_election(Solo& node) {
  node.sent();
  for (auto left = node.config().election_ticks_max; left > 0; --left)
    if (node.role() == Role::follower) node.tick();
  for (const Message& asked : node.sent(MessageType::pre_vote))
    if (node.role() == Role::pre_candidate)
      node.receive(raft::pre_vote(asked.to.value(), asked.term.value()));
  for (const Message& asked : node.sent(MessageType::request_vote))
    if (node.role() == Role::candidate)
      node.receive(raft::vote(asked.to.value(), asked.term.value()));
  check(node.role() == Role::leader,
        "the node stands after its election time-out, and leads with the votes of all others");
}

}  // namespace testkit::raft
