// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/placement_referee.hpp>

#include <algorithm>
#include <cstddef>
#include <map>

namespace testkit::cluster {
namespace {

using namespace patina::cluster;
using Kind = Instruction::Kind;

struct Ruling {
  int rule = 0;  // its number in the contract; 0: none applies
  Kind kind{};
  NodeId node{};
  std::string at{};
};

// What a solution may count or not, as bits.
constexpr unsigned counts_promotion = 1, counts_new_leader = 2, counts_new_replicas = 4;
constexpr unsigned skips_old_voters = 8;

std::string words_of(Kind kind, NodeId node, const std::string& at) {
  static constexpr const char* kinds[] = {"learner on ", "promote ", "remove ", "lead from "};
  return kind == Kind::split ? "split at " + at : kinds[static_cast<int>(kind)] + to_string(node);
}

class Referee {
 public:
  Referee(const Picture& picture, const Limits& limits, unsigned counting)
      : picture_(picture), limits_(limits), counting_(counting) {
    for (const NodeSeen& node : picture.nodes) {
      const Node& added =
          nodes_[node.id] = {node.silent < limits.silent_after, node.silent >= limits.dead_after};
      if (!added.is_well && !added.is_dead) may_move_ = false;
    }
    for (const RegionSeen& region : picture.regions) {
      patina::raft::Configuration counted = region.members;
      if ((counting & skips_old_voters) != 0) counted.old_voters.clear();
      for (const NodeId node : counted.everyone()) ++nodes_[node].replicas;
      for (const NodeId node : region.members.learners) ++nodes_[node].learners;
      ++nodes_[region.leader].leads;
      if (is_moving(region)) may_move_ = false;
      if (region.members.is_joint() || (is_left_alone(region) && lacks_voters(region)))
        may_wait_ = true;
    }
  }

  std::optional<PlacementFault> judge(const std::vector<Instruction>& given) {
    std::vector<const RegionSeen*> whole;
    for (const RegionSeen& region : picture_.regions) {
      const Ruling ruling = is_left_alone(region) ? Ruling{} : repair(region);
      if (ruling.rule == 0 && !is_left_alone(region) && !is_moving(region))
        whole.push_back(&region);
      else if (auto fault = compare(region, ruling, given))
        return fault;
      count(region, ruling);
    }
    for (const RegionSeen* const region : whole) {
      const Ruling ruling = balance(*region);
      if (auto fault = compare(*region, ruling, given)) return fault;
      count(*region, ruling);
    }
    return std::nullopt;
  }

 private:
  struct Node {
    bool is_well = false, is_dead = false;
    std::size_t replicas = 0, learners = 0, leads = 0;
  };

  bool is_left_alone(const RegionSeen& region) {
    return region.members.is_joint() || !nodes_[region.leader].is_well;
  }
  bool is_moving(const RegionSeen& region) const {
    return !region.members.learners.empty() || region.members.voters.size() > limits_.replicas;
  }
  std::vector<NodeId> those(std::vector<NodeId> nodes, bool Node::*is) {
    std::erase_if(nodes, [&](NodeId node) { return !(nodes_[node].*is); });
    return nodes;
  }
  bool lacks_voters(const RegionSeen& region) {
    const std::vector<NodeId>& voters = region.members.voters;
    return voters.size() - those(voters, &Node::is_dead).size() < limits_.replicas;
  }

  std::optional<NodeId> target(const RegionSeen& region) {
    std::optional<NodeId> best;
    for (const auto& [id, node] : nodes_) {
      if (!node.is_well || region.members.has(id) || node.learners >= limits_.arrivals_max)
        continue;
      if (!best || node.replicas < nodes_[*best].replicas) best = id;
    }
    return best;
  }

  NodeId leaving(const RegionSeen& region) {
    const std::vector<NodeId> dead = those(region.members.voters, &Node::is_dead);
    std::vector<NodeId> candidates = dead.empty() ? region.members.voters : dead;
    std::erase(candidates, region.leader);
    NodeId fullest = candidates.front();
    for (const NodeId node : candidates)
      if (nodes_[node].replicas > nodes_[fullest].replicas) fullest = node;
    if (dead.size() > 1) has_choice_ = true;
    return fullest;
  }

  Ruling repair(const RegionSeen& region) {
    if (!region.members.learners.empty()) {
      const std::vector<NodeId> dead = those(region.members.learners, &Node::is_dead);
      const std::vector<NodeId> ready = those(region.caught_up, &Node::is_well);
      if (!dead.empty() && !ready.empty()) has_choice_ = true;
      if (!dead.empty()) return {1, Kind::remove, dead.front()};
      return ready.empty() ? Ruling{} : Ruling{1, Kind::promote, ready.front()};
    }
    if (lacks_voters(region)) {
      const std::optional<NodeId> node = target(region);
      return node ? Ruling{2, Kind::add_learner, *node} : Ruling{};
    }
    const std::size_t well = those(region.members.voters, &Node::is_well).size();
    if (!is_moving(region) || well < limits_.replicas) return {};
    const NodeId node = leaving(region);
    if (nodes_[node].is_well && well == limits_.replicas) return {};
    // Rule 3 may name a silent voter, from which "nothing is taken".
    if (!nodes_[node].is_well && !nodes_[node].is_dead) has_choice_ = true;
    return {3, Kind::remove, node};
  }

  Ruling balance(const RegionSeen& region) {
    if (region.middle) return {4, Kind::split, NodeId{}, *region.middle};
    if (region.requests > limits_.requests_max && region.asked[0] != region.asked[1])
      return {4, Kind::split, NodeId{}, region.asked[1]};
    NodeId next = region.leader;
    for (const NodeId node : those(region.members.voters, &Node::is_well))
      if (nodes_[node].leads < nodes_[next].leads) next = node;
    if (nodes_[region.leader].leads >= nodes_[next].leads + 2) return {5, Kind::lead, next};
    const std::optional<NodeId> node = may_move_ ? target(region) : std::nullopt;
    if (!node || nodes_[leaving(region)].replicas < nodes_[*node].replicas + 2) return {};
    if (may_wait_) has_choice_ = true;
    return {6, Kind::add_learner, *node};
  }

  void count(const RegionSeen& region, const Ruling& ruling) {
    if (ruling.rule == 0) return;
    if (ruling.rule != 4 && ruling.rule != 5) may_move_ = false;
    Node& node = nodes_[ruling.node];
    if (ruling.kind == Kind::add_learner) ++node.replicas, ++node.learners;
    if (ruling.kind == Kind::promote && (counting_ & counts_promotion) != 0) --node.learners;
    if (ruling.kind == Kind::remove) --node.replicas;
    if (ruling.kind == Kind::lead) --nodes_[region.leader].leads, ++node.leads;
    if (ruling.kind != Kind::split) return;
    if ((counting_ & counts_new_leader) != 0) ++nodes_[region.leader].leads;
    if ((counting_ & counts_new_replicas) != 0)
      for (const NodeId voter : region.members.voters) ++nodes_[voter].replicas;
  }

  std::optional<PlacementFault> compare(const RegionSeen& region, const Ruling& ruling,
                                        const std::vector<Instruction>& given) const {
    const std::string name = "region " + to_string(region.region.group);
    const Instruction* found = nullptr;
    for (const Instruction& each : given) {
      if (each.group != region.region.group) continue;
      if (found != nullptr)
        return PlacementFault{"placement.order", name + " gets at most one instruction"};
      if (each.epoch != region.region.epoch || each.members != region.members)
        return PlacementFault{"placement.current",
                              "the instruction names the epoch and members of " + name};
      found = &each;
    }
    const std::string actual = found ? words_of(found->kind, found->node, found->at) : "nothing";
    const std::string expected =
        ruling.rule == 0 ? "nothing" : words_of(ruling.kind, ruling.node, ruling.at);
    if (has_choice_ || actual == expected) return std::nullopt;
    const std::string reason = ruling.rule == 0 ? "no rule applies to " + name
                                                : "rule " + std::to_string(ruling.rule) +
                                                      " gives " + name + " \"" + expected + "\"";
    const char* rule = "placement.order";
    if (found != nullptr && ruling.rule != 0 && found->kind == ruling.kind)
      rule = ruling.rule == 4   ? "placement.cut"
             : ruling.rule == 5 ? "placement.balance"
                                : "placement.choice";
    return PlacementFault{rule, reason + "; actual: \"" + actual + "\""};
  }

  const Picture& picture_;
  const Limits& limits_;
  unsigned counting_;
  std::map<NodeId, Node> nodes_;
  bool may_move_ = true;
  bool may_wait_ = false;    // a move may wait for a region that is left alone
  bool has_choice_ = false;  // from here on, the contract allows several answers
};

}  // namespace

std::optional<PlacementFault> placement_fault(const Picture& picture, const Limits& limits,
                                              const std::vector<Instruction>& given) {
  std::optional<PlacementFault> fault = Referee(picture, limits, 0).judge(given);
  for (unsigned counting = 1; fault && counting < 2 * skips_old_voters; ++counting)
    if (!Referee(picture, limits, counting).judge(given)) return std::nullopt;
  return fault;
}

}  // namespace testkit::cluster
