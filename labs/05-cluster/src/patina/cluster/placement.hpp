// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5h: on which nodes the replicas of each region are, who leads it, and where it is cut.
//
// The leader of the map group sees all nodes and regions in a Picture (picture.hpp). Every second
// it asks your functions what to do, and sends each instruction to the leader of its region.
// Nothing is remembered between two pictures: the next one shows what is under way.
//
// Interface:
//   health_of(node, limits)             well, silent or dead
//   members_after(instruction, epoch, members)
//                                       the members of a region once it has followed the
//                                       instruction. `epoch` and `members` are the region's now
//   halving_key(asked)                  where to cut a region, so that each half gets as many of
//                                       these requests as possible
//   instructions_for(picture, limits)   what to change now; at most one instruction a region
//
// Contract of members_after: nothing, if the region has another epoch or other members than the
// instruction names. Otherwise the lists change as it says, and stay ascending. `lead` and `split`
// change no member. REQUIRES: the instruction fits the members that it names: only a new node is
// added, only a learner is promoted, and only a member is removed.
//
// Contract of halving_key: the smaller half gets as many requests as possible. Those for the key
// itself count for the right half. Of equal cuts the lowest counts. If the smaller half would get
// less than a quarter of the requests, no cut helps.
//
// Contract of instructions_for: a region is left alone while its members change (is_joint), or
// while its leader is unknown or not well. For each other one, the first rule that applies counts:
//   1. A learner on a dead node is removed. A learner that has caught up is promoted, if its node
//      is well. If one learner is dead and another has caught up, either may come first. While a
//      region has learners, only this rule applies to it.
//   2. If fewer than limits.replicas voters are not dead, a learner is added.
//   3. If there are more than limits.replicas voters, one is removed, but never the leader: a dead
//      one (any, if there are several), otherwise the one whose node has most replicas. If that one
//      is silent, you may remove it, wait for it, or pass over silent voters. If fewer than
//      limits.replicas well voters would stay without the chosen one, nobody is removed. While a
//      region has too many voters, no later rule applies to it.
//   4. A region with a `middle` is split there. If it has more than limits.requests_max requests,
//      it is split at their halving_key.
//   5. If the leader's node leads at least two regions more than the node of a voter that is well,
//      this voter leads from now on. Of several, the one whose node leads fewest.
//   6. A replica moves: a learner is added, if its node has at least two replicas fewer than the
//      node of the voter that rule 3 would remove. Only one replica in the cluster moves at a time,
//      and only while no node is silent and rules 1 to 3 apply to no region. A move is under way
//      while any region has a learner or too many voters; old voters need not count as too many.
//      You may also wait for a region that is joint, or that is left alone and lacks a voter.
//
// A learner is added on the node with fewest replicas, of those that are well, have no replica of
// this region, and have fewer than limits.arrivals_max learners. If there is none, the rule does
// not apply. In all rules, the lowest number counts of nodes that are equal.
//
// Look at all regions for rules 1 to 3 first, in the picture's order, and then for the others. What
// you have said counts at once: the next region sees the new numbers of replicas, learners and led
// regions. Only a learner that you promote may still count as a learner, and the new half of a
// split need not count.
//
// A node's replicas include its learners. Regions that are left alone count in all numbers too. The
// old voters of a joint region have replicas (Configuration::everyone), but need not be counted.
//
// REQUIRES: the picture has all nodes of which its regions speak.
// Thread rule: pure functions.
// See also: PD's checkers and schedulers; CockroachDB's allocator.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/cluster/picture.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace patina::cluster {

enum class Health : std::uint8_t {
  well,
  silent,  // it may be slow, or start again: it gets nothing new, and its replicas are not replaced
  dead,    // its replicas are made anew elsewhere
};

inline Health health_of(const NodeSeen& node, const Limits& limits) {
  static_cast<void>(node);
  static_cast<void>(limits);
  not_implemented("5h", "say how the node is, by how long it has been silent");
}

inline std::optional<raft::Configuration> members_after(const Instruction& instruction, Epoch epoch,
                                                        const raft::Configuration& members) {
  static_cast<void>(instruction);
  static_cast<void>(epoch);
  static_cast<void>(members);
  not_implemented("5h", "refuse what was given for another state; change one member");
}

inline std::optional<std::string> halving_key(std::vector<std::string> asked) {
  static_cast<void>(asked);
  not_implemented("5h", "sort the keys, and find the cut with the larger smaller side");
}

// Helpers of your own go here.

inline std::vector<Instruction> instructions_for(const Picture& picture, const Limits& limits) {
  static_cast<void>(picture);
  static_cast<void>(limits);
  not_implemented("5h", "make regions whole first; then split and balance those that are");
}

}  // namespace patina::cluster
