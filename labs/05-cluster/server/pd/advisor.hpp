// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Advisor: what the leader of the map group knows of nodes and regions, and what it tells the
// leaders of regions to do. Each of them describes its region every second, and hears the advice
// for it in the answer.
//
// Interface:
//   advisor.look(now, term)         often: has this process stood still, or begun to lead?
//   advisor.take(seen)              a region, as its leader has described it
//   advisor.must_plan(now)          is it time for a new plan? Says yes once a second
//   advisor.plan(config, heard, now)
//   advisor.advice(group)           what the region's leader should do; says it once
//
// Nothing here is durable, and all of it may be old: the leader of a region follows an instruction
// only if its region is still as the instruction says (5h).
// A node is silent since its last word, but not since before this one began to lead and to listen.
// Otherwise a leader that was stopped for a while would find all others dead.
// Thread rule: the executor's thread.
#pragma once

#include <server/node/node_config.hpp>

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <utility>

namespace patina::cluster {

class Advisor {
 public:
  void look(Time now, raft::Term term) {
    if (term != term_ || now - looked_at_ > pause_max) {
      regions_.clear();
      advice_.clear();
      listens_since_ = now;
      next_plan_at_ = now + first_wait;
      term_ = term;
    }
    looked_at_ = now;
  }

  void take(RegionSeen seen) {
    const GroupId group = seen.region.group;
    regions_.insert_or_assign(group, std::move(seen));
  }

  bool must_plan(Time now) {
    if (now < next_plan_at_) return false;
    next_plan_at_ = now + std::chrono::seconds(1);
    return true;
  }

  void plan(const NodeConfig& config, const std::map<NodeId, Time>& heard, Time now) {
    Picture picture;
    for (const NodeId node : config.nodes) {
      const auto last = heard.find(node);
      const Time since =
          last == heard.end() ? listens_since_ : std::max(last->second, listens_since_);
      const auto silent = std::chrono::duration_cast<std::chrono::milliseconds>(now - since);
      picture.nodes.push_back({node, node == config.id ? std::chrono::milliseconds(0) : silent});
    }
    for (const auto& [group, seen] : regions_) picture.regions.push_back(seen);
    advice_.clear();
    for (Directive& each : config.planner.plan(picture, config.limits)) {
      const GroupId group = each.given.group;
      advice_.insert_or_assign(group, std::move(each));
    }
  }

  std::optional<Directive> advice(GroupId group) {
    auto found = advice_.extract(group);
    if (!found) return std::nullopt;
    return std::move(found.mapped());
  }

 private:
  static constexpr std::chrono::seconds pause_max{5};   // between two looks
  static constexpr std::chrono::seconds first_wait{5};  // until all regions have been described

  raft::Term term_;
  Time looked_at_{}, listens_since_{}, next_plan_at_{};
  std::map<GroupId, RegionSeen> regions_;
  std::map<GroupId, Directive> advice_;
};

}  // namespace patina::cluster
