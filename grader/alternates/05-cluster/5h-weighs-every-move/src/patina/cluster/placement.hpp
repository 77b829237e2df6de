// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5h, another way: all that is known of a node is counted anew whenever it is needed, out of the
// picture and of what has been said. Candidates are sorted by what speaks for them, and the first
// one is taken.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/cluster/picture.hpp>

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

enum class Health : std::uint8_t { well, silent, dead };

inline Health health_of(const NodeSeen& node, const Limits& limits) {
  if (node.silent < limits.silent_after) return Health::well;
  return node.silent < limits.dead_after ? Health::silent : Health::dead;
}

inline std::optional<raft::Configuration> members_after(const Instruction& instruction, Epoch epoch,
                                                        const raft::Configuration& members) {
  if (instruction.epoch != epoch || !(instruction.members == members)) return std::nullopt;
  std::set<NodeId> voters(members.voters.begin(), members.voters.end());
  std::set<NodeId> learners(members.learners.begin(), members.learners.end());
  switch (instruction.kind) {
    case Instruction::Kind::add_learner:
      learners.insert(instruction.node);
      break;
    case Instruction::Kind::promote:
      learners.erase(instruction.node);
      voters.insert(instruction.node);
      break;
    case Instruction::Kind::remove:
      learners.erase(instruction.node);
      voters.erase(instruction.node);
      break;
    default:
      break;
  }
  return raft::Configuration{
      {voters.begin(), voters.end()}, members.old_voters, {learners.begin(), learners.end()}};
}

// A cut lies before the first request for a key. How many requests lie before each?
inline std::optional<std::string> halving_key(std::vector<std::string> asked) {
  std::map<std::string, std::size_t> counts;
  for (const std::string& key : asked) ++counts[key];
  std::optional<std::string> best;
  std::size_t before = 0, smaller = 0;
  for (const auto& [key, count] : counts) {
    if (std::min(before, asked.size() - before) > smaller) {
      smaller = std::min(before, asked.size() - before);
      best = key;
    }
    before += count;
  }
  return 4 * smaller >= asked.size() ? best : std::nullopt;
}

class Decisions {
 public:
  Decisions(const Picture& picture, const Limits& limits) : now_(picture), limits_(limits) {
    for (const NodeSeen& node : picture.nodes) health_[node.id] = health_of(node, limits);
  }

  std::vector<Instruction> make() {
    std::vector<std::size_t> whole;
    for (std::size_t i = 0; i < now_.regions.size(); ++i) {
      const RegionSeen region = now_.regions[i];
      if (region.leader == raft::no_node || !is(region.leader, Health::well)) continue;
      if (region.members.is_joint()) continue;
      const std::size_t said = said_.size();
      if (!region.members.learners.empty())
        see_to_learners(i);
      else if (living(region) < limits_.replicas)
        copy(i);
      else if (region.members.voters.size() > limits_.replicas)
        drop(i);
      const bool has_too_many = region.members.voters.size() > limits_.replicas;
      if (said_.size() == said && region.members.learners.empty() && !has_too_many)
        whole.push_back(i);
    }
    bool is_calm = said_.empty();
    for (const auto& [node, health] : health_)
      if (health == Health::silent) is_calm = false;
    for (const RegionSeen& region : now_.regions)
      if (!region.members.learners.empty() || region.members.voters.size() > limits_.replicas)
        is_calm = false;
    for (const std::size_t i : whole)
      if (!cut(i) && !hand_over(i) && is_calm && move(i)) is_calm = false;
    return said_;
  }

 private:
  using Kind = Instruction::Kind;

  bool is(NodeId node, Health health) const { return health_.at(node) == health; }

  std::size_t replicas(NodeId node) const {
    return static_cast<std::size_t>(
        std::count_if(now_.regions.begin(), now_.regions.end(),
                      [node](const RegionSeen& each) { return each.members.has(node); }));
  }
  std::size_t learners(NodeId node) const {
    return static_cast<std::size_t>(
        std::count_if(now_.regions.begin(), now_.regions.end(),
                      [node](const RegionSeen& each) { return each.members.is_learner(node); }));
  }
  std::size_t leads(NodeId node) const {
    return static_cast<std::size_t>(
        std::count_if(now_.regions.begin(), now_.regions.end(),
                      [node](const RegionSeen& each) { return each.leader == node; }));
  }
  std::size_t living(const RegionSeen& region) const {
    return static_cast<std::size_t>(
        std::count_if(region.members.voters.begin(), region.members.voters.end(),
                      [this](NodeId node) { return !is(node, Health::dead); }));
  }

  // The picture changes with each word.
  void say(Kind kind, std::size_t region, NodeId node, std::string at = {}) {
    RegionSeen& seen = now_.regions[region];
    said_.push_back(
        {kind, seen.region.group, seen.region.epoch, seen.members, node, std::move(at)});
    if (kind == Kind::lead) seen.leader = node;
    if (kind == Kind::add_learner || kind == Kind::remove)
      seen.members = *members_after(said_.back(), seen.region.epoch, seen.members);
  }

  std::optional<NodeId> room_for(const RegionSeen& region) const {
    std::vector<std::pair<std::size_t, NodeId>> free;
    for (const auto& [node, health] : health_)
      if (health == Health::well && !region.members.has(node) &&
          learners(node) < limits_.arrivals_max)
        free.emplace_back(replicas(node), node);
    if (free.empty()) return std::nullopt;
    return std::min_element(free.begin(), free.end())->second;
  }

  NodeId first_to_go(const RegionSeen& region) const {
    std::vector<NodeId> voters = region.members.voters;
    std::erase(voters, region.leader);
    std::stable_sort(voters.begin(), voters.end(), [this](NodeId left, NodeId right) {
      if (is(left, Health::dead) != is(right, Health::dead)) return is(left, Health::dead);
      return replicas(left) > replicas(right);
    });
    return voters.front();
  }

  void see_to_learners(std::size_t i) {
    const RegionSeen& region = now_.regions[i];
    for (const NodeId node : region.members.learners) {
      const auto& ready = region.caught_up;
      if (is(node, Health::dead)) return say(Kind::remove, i, node);
      if (is(node, Health::well) && std::find(ready.begin(), ready.end(), node) != ready.end())
        return say(Kind::promote, i, node);
    }
  }
  void copy(std::size_t i) {
    if (const auto node = room_for(now_.regions[i])) say(Kind::add_learner, i, *node);
  }
  void drop(std::size_t i) {
    const RegionSeen& region = now_.regions[i];
    const NodeId node = first_to_go(region);
    std::size_t staying = 0;
    for (const NodeId other : region.members.voters)
      if (other != node && is(other, Health::well)) ++staying;
    if (staying >= limits_.replicas) say(Kind::remove, i, node);
  }

  bool cut(std::size_t i) {
    const RegionSeen& region = now_.regions[i];
    std::optional<std::string> at = region.middle;
    if (!at && region.requests > limits_.requests_max) at = halving_key(region.asked);
    if (at) say(Kind::split, i, raft::no_node, *at);
    return at.has_value();
  }
  bool hand_over(std::size_t i) {
    const RegionSeen& region = now_.regions[i];
    std::vector<std::pair<std::size_t, NodeId>> next;
    for (const NodeId node : region.members.voters)
      if (is(node, Health::well)) next.emplace_back(leads(node), node);
    const auto [led, node] = *std::min_element(next.begin(), next.end());
    if (leads(region.leader) < led + 2) return false;
    say(Kind::lead, i, node);
    return true;
  }
  bool move(std::size_t i) {
    const RegionSeen& region = now_.regions[i];
    const auto to = room_for(region);
    if (region.members.voters.size() == 1) return false;
    if (!to || replicas(first_to_go(region)) < replicas(*to) + 2) return false;
    say(Kind::add_learner, i, *to);
    return true;
  }

  Picture now_;
  Limits limits_;
  std::map<NodeId, Health> health_;
  std::vector<Instruction> said_;
};

inline std::vector<Instruction> instructions_for(const Picture& picture, const Limits& limits) {
  return Decisions(picture, limits).make();
}

}  // namespace patina::cluster
