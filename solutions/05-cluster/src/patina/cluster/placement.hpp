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
  // BEGIN SOLUTION(5h)
  // STUB: static_cast<void>(node);
  // STUB: static_cast<void>(limits);
  // STUB: not_implemented("5h", "say how the node is, by how long it has been silent");
  if (node.silent >= limits.dead_after) return Health::dead;
  return node.silent >= limits.silent_after ? Health::silent : Health::well;
  // END SOLUTION
}

inline std::optional<raft::Configuration> members_after(const Instruction& instruction, Epoch epoch,
                                                        const raft::Configuration& members) {
  // BEGIN SOLUTION(5h)
  // STUB: static_cast<void>(instruction);
  // STUB: static_cast<void>(epoch);
  // STUB: static_cast<void>(members);
  // STUB: not_implemented("5h", "refuse what was given for another state; change one member");
  if (instruction.epoch != epoch || instruction.members != members) return std::nullopt;
  using Kind = Instruction::Kind;
  raft::Configuration next = members;
  if (instruction.kind == Kind::lead || instruction.kind == Kind::split) return next;
  std::erase(next.voters, instruction.node);
  std::erase(next.learners, instruction.node);
  if (instruction.kind == Kind::remove) return next;
  auto& list = instruction.kind == Kind::promote ? next.voters : next.learners;
  list.insert(std::lower_bound(list.begin(), list.end(), instruction.node), instruction.node);
  return next;
  // END SOLUTION
}

inline std::optional<std::string> halving_key(std::vector<std::string> asked) {
  // BEGIN SOLUTION(5h)
  // STUB: static_cast<void>(asked);
  // STUB: not_implemented("5h", "sort the keys, and find the cut with the larger smaller side");
  std::sort(asked.begin(), asked.end());
  std::size_t best = 0, most = 0;  // a cut before asked[best], and its smaller side
  for (std::size_t i = 1; i < asked.size(); ++i) {
    const std::size_t smaller = std::min(i, asked.size() - i);
    if (asked[i] == asked[i - 1] || smaller <= most) continue;
    best = i;
    most = smaller;
  }
  if (best == 0 || 4 * most < asked.size()) return std::nullopt;
  return asked[best];
  // END SOLUTION
}

// Helpers of your own go here.
// BEGIN SOLUTION(5h)
// STUB:
// What a node has. Instructions count as soon as they are given.
struct Load {
  Health health = Health::dead;
  std::size_t replicas = 0, learners = 0, leads = 0;
};
using Loads = std::map<NodeId, Load>;

inline Loads loads_of(const Picture& picture, const Limits& limits) {
  Loads loads;
  for (const NodeSeen& node : picture.nodes) loads[node.id].health = health_of(node, limits);
  for (const RegionSeen& region : picture.regions) {
    for (const NodeId node : region.members.everyone()) ++loads[node].replicas;
    for (const NodeId node : region.members.learners) ++loads[node].learners;
    ++loads[region.leader].leads;
  }
  return loads;
}

inline std::size_t count(const Loads& loads, const std::vector<NodeId>& nodes, Health health) {
  const auto is = [&](NodeId node) { return loads.at(node).health == health; };
  return static_cast<std::size_t>(std::count_if(nodes.begin(), nodes.end(), is));
}

// The node for a new learner; no_node: there is no room.
inline NodeId emptiest(const RegionSeen& region, const Loads& loads, const Limits& limits) {
  NodeId best = raft::no_node;
  for (const auto& [node, load] : loads)
    if (load.health == Health::well && !region.members.has(node) &&
        load.learners < limits.arrivals_max &&
        (best == raft::no_node || load.replicas < loads.at(best).replicas))
      best = node;
  return best;
}

// The voter that goes first, if one has to go.
inline NodeId spare(const RegionSeen& region, const Loads& loads) {
  const auto weight = [&](NodeId node) {
    const Load& load = loads.at(node);
    return std::tuple(node != region.leader, load.health == Health::dead, load.replicas);
  };
  return *std::max_element(region.members.voters.begin(), region.members.voters.end(),
                           [&](NodeId a, NodeId b) { return weight(a) < weight(b); });
}

inline Instruction instruct(Instruction::Kind kind, const RegionSeen& region, NodeId node,
                            std::string at = {}) {
  return {kind, region.region.group, region.region.epoch, region.members, node, std::move(at)};
}

inline bool is_moving(const RegionSeen& region, const Limits& limits) {
  return !region.members.learners.empty() || region.members.voters.size() > limits.replicas;
}

// Rules 1 to 3.
inline std::optional<Instruction> fix(const RegionSeen& region, Loads& loads,
                                      const Limits& limits) {
  using Kind = Instruction::Kind;
  const std::vector<NodeId>& voters = region.members.voters;
  for (const NodeId learner : region.members.learners) {
    const Health health = loads[learner].health;
    const bool is_ready = std::count(region.caught_up.begin(), region.caught_up.end(), learner) > 0;
    if (health == Health::dead) return instruct(Kind::remove, region, learner);
    if (health == Health::well && is_ready) return instruct(Kind::promote, region, learner);
  }
  if (!region.members.learners.empty()) return std::nullopt;
  if (voters.size() - count(loads, voters, Health::dead) < limits.replicas) {
    const NodeId node = emptiest(region, loads, limits);
    if (node == raft::no_node) return std::nullopt;
    ++loads[node].replicas, ++loads[node].learners;
    return instruct(Kind::add_learner, region, node);
  }
  if (voters.size() <= limits.replicas) return std::nullopt;
  const Instruction remove = instruct(Kind::remove, region, spare(region, loads));
  const auto staying = members_after(remove, remove.epoch, remove.members)->voters;
  if (count(loads, staying, Health::well) < limits.replicas) return std::nullopt;
  return remove;
}

// The next region sees that a removed replica is gone.
inline Instruction counted(Instruction given, Loads& loads) {
  if (given.kind != Instruction::Kind::remove) return given;
  --loads[given.node].replicas;
  if (given.members.is_learner(given.node)) --loads[given.node].learners;
  return given;
}

// Rules 4 to 6.
inline std::optional<Instruction> balance(const RegionSeen& region, Loads& loads,
                                          const Limits& limits, bool may_move) {
  using Kind = Instruction::Kind;
  std::optional<std::string> cut = region.middle;
  if (!cut && region.requests > limits.requests_max) cut = halving_key(region.asked);
  if (cut) return instruct(Kind::split, region, raft::no_node, std::move(*cut));
  if (region.members.voters.size() == 1) return std::nullopt;  // rule 3 never removes the leader
  NodeId next = region.leader;
  for (const NodeId node : region.members.voters)
    if (loads[node].health == Health::well && loads[node].leads < loads[next].leads) next = node;
  if (loads[region.leader].leads >= loads[next].leads + 2) {
    --loads[region.leader].leads, ++loads[next].leads;
    return instruct(Kind::lead, region, next);
  }
  const NodeId from = spare(region, loads), to = emptiest(region, loads, limits);
  if (!may_move || to == raft::no_node || loads[from].replicas < loads[to].replicas + 2)
    return std::nullopt;
  return instruct(Kind::add_learner, region, to);
}
// END SOLUTION

inline std::vector<Instruction> instructions_for(const Picture& picture, const Limits& limits) {
  // BEGIN SOLUTION(5h)
  // STUB: static_cast<void>(picture);
  // STUB: static_cast<void>(limits);
  // STUB: not_implemented("5h", "make regions whole first; then split and balance those that are");
  Loads loads = loads_of(picture, limits);
  std::vector<Instruction> given;
  std::vector<const RegionSeen*> whole;
  bool may_move = std::none_of(loads.begin(), loads.end(), [](const auto& each) {
    return each.second.health == Health::silent;
  });
  for (const RegionSeen& region : picture.regions) {
    may_move = may_move && !is_moving(region, limits);
    if (region.members.is_joint() || loads[region.leader].health != Health::well) continue;
    if (auto fixed = fix(region, loads, limits))
      given.push_back(counted(std::move(*fixed), loads));
    else if (!is_moving(region, limits))
      whole.push_back(&region);
  }
  may_move = may_move && given.empty();
  for (const RegionSeen* const region : whole) {
    std::optional<Instruction> balanced = balance(*region, loads, limits, may_move);
    if (!balanced) continue;
    may_move = may_move && balanced->kind != Instruction::Kind::add_learner;
    given.push_back(std::move(*balanced));
  }
  return given;
  // END SOLUTION
}

}  // namespace patina::cluster
