// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws random cluster configurations for the generated tests that run node 1, and classifies them
// for coverage counting (testkit/reach.hpp).
//
// Interface:
//   draw_members(dice, others_max)   any configuration: node 1 is a voter, a learner or no member
//   kinds_of_members(members)        classifies a configuration, for example by node 1's role in it
//   all_kinds({some, others})        concatenates lists of kinds
// Thread rule: pure functions.
#pragma once

#include <testkit/raft/messages.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <string>

namespace testkit::raft {

// The other nodes are 1 + stride, 1 + 2 * stride, and so on.
inline Configuration draw_members(Dice& dice, std::size_t others_max, std::uint64_t stride = 1) {
  const bool is_small = dice.one_in(3);
  const std::size_t others = is_small ? dice.below(2) : 1 + dice.size(others_max - 1);
  const bool is_joint = dice.one_in(3);
  Configuration members;
  if (!dice.one_in(3)) {
    members.voters.emplace_back(1);
  } else if (dice.one_in(2)) {
    members.learners.emplace_back(1);
  }
  if (is_joint && !dice.one_in(4)) members.old_voters.emplace_back(1);
  for (std::size_t i = 1; i <= others; ++i) {
    const NodeId node{1 + i * stride};
    const bool is_old_voter = is_joint && dice.one_in(2);
    if (is_old_voter) members.old_voters.push_back(node);
    if (is_old_voter && dice.one_in(4)) continue;
    (dice.one_in(5) ? members.learners : members.voters).push_back(node);
  }
  if (members.voters.empty()) members.voters.emplace_back(1 + (others + 1) * stride);
  return members;
}

inline std::string text_of(const Configuration& members) {
  return std::string(members.encode().view());
}

inline Kinds kinds_of_members(const Configuration& members) {
  const NodeId self{1};
  const bool has_one_voter = members.voters.size() == 1 && !members.is_joint();
  const bool is_new_voter = std::ranges::count(members.voters, self) > 0;
  return {{"it is the only voter", has_one_voter && is_new_voter},
          {"another node is the only voter", has_one_voter && !is_new_voter},
          {"it is one of several voters", !has_one_voter && is_new_voter},
          {"a joint configuration", members.is_joint()},
          {"it is only an old voter", members.is_voter(self) && !is_new_voter},
          {"there are learners", !members.learners.empty()},
          {"it is a learner", members.is_learner(self) && !members.is_voter(self)},
          {"it is no member", !members.has(self)}};
}

inline Kinds all_kinds(std::initializer_list<Kinds> lists) {
  Kinds all;
  for (const Kinds& list : lists) all.insert(all.end(), list.begin(), list.end());
  return all;
}

}  // namespace testkit::raft
