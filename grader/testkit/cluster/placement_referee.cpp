// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/placement_referee.hpp>

#include <testkit/reach.hpp>

#include <algorithm>
#include <cstddef>
#include <map>

namespace testkit::cluster {
namespace {

using namespace patina::cluster;
using Kind = Instruction::Kind;

struct Ruling {
  int rule = 0;  // the rule's number in the contract, or 0 if no rule applies
  Kind kind{};
  NodeId node{};
  std::string at{};
};

// A Rulings lists all the outcomes that the contract allows for a region. A failure report names
// the rule of the first outcome. `no_rule` means that the region must get no instruction.
using Rulings = std::vector<Ruling>;
const Rulings no_rule{Ruling{}};

// `rule_names` is indexed by the rule's number. `placement_reach` records the test's coverage:
// which rule has applied to a region in which state. The pairs listed below are left out of that
// coverage. They cannot occur, because of the order and the conditions of the rules.
const std::vector<std::string_view> rule_names{"no rule", "rule 1", "rule 2", "rule 3",
                                               "rule 4",  "rule 5", "rule 6"};
const Reach placement_reach("5h", rule_names,
                            {{"rule 6", "a silent voter"},
                             {"rule 6", "a dead voter"},
                             {"rule 6", "a voter too few"},
                             {"rule 3", "a voter too few"},
                             {"rule 4", "a voter too many"},
                             {"rule 5", "a voter too many"},
                             {"rule 6", "a voter too many"},
                             {"rule 5", "too large"},
                             {"rule 6", "too large"}});

// The contract leaves some details of counting a node's load to the solution, such as whether the
// new region of a split counts at once. Each constant below is a bit for one such choice, and
// placement_fault() accepts every combination of the bits.
constexpr unsigned counts_promotion = 1, counts_new_leader = 2, counts_new_replicas = 4;
constexpr unsigned skips_old_voters = 8;

std::string words_of(Kind kind, NodeId node, const std::string& at) {
  static constexpr const char* kinds[] = {"learner on ", "promote ", "remove ", "lead from "};
  return kind == Kind::split ? "split at " + at : kinds[static_cast<int>(kind)] + to_string(node);
}

std::string words_of(const Ruling& ruling) {
  return ruling.rule == 0 ? "nothing" : words_of(ruling.kind, ruling.node, ruling.at);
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
      const Rulings allowed = is_left_alone(region) ? no_rule : repair(region);
      if (allowed.front().rule == 0 && !is_left_alone(region) && !is_moving(region))
        whole.push_back(&region);
      else if (auto fault = follow(region, allowed, given))
        return fault;
    }
    for (const RegionSeen* const region : whole)
      if (auto fault = follow(*region, balance(*region), given)) return fault;
    if (found_count_ == given.size()) return std::nullopt;
    return PlacementFault{"placement.current", "each instruction names a region of the picture"};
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

  // REQUIRES: at least one candidate is not the leader.
  NodeId fullest(std::vector<NodeId> candidates, NodeId leader) {
    std::erase(candidates, leader);
    NodeId best = candidates.front();
    for (const NodeId node : candidates)
      if (nodes_[node].replicas > nodes_[best].replicas) best = node;
    return best;
  }

  Rulings settle_learners(const RegionSeen& region) {
    const std::vector<NodeId> dead = those(region.members.learners, &Node::is_dead);
    const std::vector<NodeId> ready = those(region.caught_up, &Node::is_well);
    Rulings allowed;
    if (!dead.empty()) allowed.push_back({1, Kind::remove, dead.front()});
    if (!ready.empty())
      allowed.push_back({1, Kind::promote, *std::min_element(ready.begin(), ready.end())});
    return allowed.empty() ? no_rule : allowed;
  }

  Rulings remove_voter(const RegionSeen& region) {
    const std::vector<NodeId> well = those(region.members.voters, &Node::is_well);
    if (well.size() < limits_.replicas) return no_rule;
    Rulings allowed;
    for (const NodeId node : those(region.members.voters, &Node::is_dead))
      allowed.push_back({3, Kind::remove, node});
    if (!allowed.empty()) return allowed;
    const NodeId node = fullest(region.members.voters, region.leader);
    // If the voter with the most replicas is silent, the contract allows removing that voter, or
    // skipping silent voters. The lab's page also allows waiting for the silent voter.
    if (!nodes_[node].is_well) allowed = {{3, Kind::remove, node}, {}};
    if (well.size() > limits_.replicas)
      allowed.push_back({3, Kind::remove, fullest(well, region.leader)});
    return allowed.empty() ? no_rule : allowed;
  }

  Rulings repair(const RegionSeen& region) {
    if (!region.members.learners.empty()) return settle_learners(region);
    if (!lacks_voters(region)) return is_moving(region) ? remove_voter(region) : no_rule;
    const std::optional<NodeId> node = target(region);
    return node ? Rulings{{2, Kind::add_learner, *node}} : no_rule;
  }

  Rulings balance(const RegionSeen& region) {
    std::optional<std::string> cut = region.middle;
    if (!cut && region.requests > limits_.requests_max) cut = best_cut(region.asked);
    if (cut) return {{4, Kind::split, NodeId{}, *cut}};
    NodeId next = region.leader;
    for (const NodeId node : those(region.members.voters, &Node::is_well))
      if (nodes_[node].leads < nodes_[next].leads) next = node;
    if (nodes_[region.leader].leads >= nodes_[next].leads + 2) return {{5, Kind::lead, next}};
    const std::optional<NodeId> node = may_move_ ? target(region) : std::nullopt;
    if (!node || region.members.voters.size() == 1) return no_rule;
    const NodeId leaving = fullest(region.members.voters, region.leader);
    if (nodes_[leaving].replicas < nodes_[*node].replicas + 2) return no_rule;
    Rulings allowed{{6, Kind::add_learner, *node}};
    if (may_wait_) allowed.emplace_back();
    return allowed;
  }

  Kinds kinds_of(const RegionSeen& region) {
    const std::vector<NodeId>& voters = region.members.voters;
    const std::size_t dead = those(voters, &Node::is_dead).size();
    return {{"a silent voter", dead + those(voters, &Node::is_well).size() < voters.size()},
            {"a dead voter", dead > 0},
            {"a voter too few", voters.size() < limits_.replicas},
            {"a voter too many", voters.size() > limits_.replicas},
            {"too large", region.middle.has_value()},
            {"hot", region.requests > limits_.requests_max},
            {"other limits than three replicas", limits_.replicas != 3},
            {"after three other instructions", found_count_ > 3}};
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

  // Checks the region's instruction in `given` against `allowed`. If it is allowed, the nodes'
  // loads are updated as if it had been carried out.
  std::optional<PlacementFault> follow(const RegionSeen& region, const Rulings& allowed,
                                       const std::vector<Instruction>& given) {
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
    found_count_ += found != nullptr ? 1 : 0;
    for (const Ruling& each : allowed) {
      if (actual != words_of(each)) continue;
      if (counting_ == 0)
        placement_reach.count(rule_names[static_cast<std::size_t>(each.rule)], kinds_of(region));
      count(region, each);
      return std::nullopt;
    }
    const Ruling& ruling = allowed.front();
    std::string expected = words_of(ruling);
    for (std::size_t i = 1; i < allowed.size(); ++i) expected += "\" or \"" + words_of(allowed[i]);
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
  // True if a solution is allowed to postpone moving a replica (rule 6). That is so if some region
  // is in a joint configuration, or lacks voters while it has no leader that is well.
  bool may_wait_ = false;
  // How many of the solution's instructions belong to the regions that have been checked so far.
  std::size_t found_count_ = 0;
};

}  // namespace

std::optional<std::string> best_cut(const std::vector<std::string>& asked) {
  std::map<std::string, std::size_t> counts;
  for (const std::string& key : asked) ++counts[key];
  std::optional<std::string> cut;
  std::size_t before = 0, best = 0;
  for (const auto& [key, count] : counts) {
    const std::size_t smaller = std::min(before, asked.size() - before);
    before += count;
    if (smaller <= best || 4 * smaller < asked.size()) continue;
    best = smaller;
    cut = key;
  }
  return cut;
}

std::optional<PlacementFault> placement_fault(const Picture& picture, const Limits& limits,
                                              const std::vector<Instruction>& given) {
  std::optional<PlacementFault> fault = Referee(picture, limits, 0).judge(given);
  for (unsigned counting = 1; fault && counting < 2 * skips_old_voters; ++counting)
    if (!Referee(picture, limits, counting).judge(given)) return std::nullopt;
  return fault;
}

}  // namespace testkit::cluster
