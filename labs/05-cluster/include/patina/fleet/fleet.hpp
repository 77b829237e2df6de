// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Fleet: a small cluster in memory, whose replicas your code places (5h). Each region has a real
// Raft group. Only the disk, the network and the rows are simpler than on a machine.
//
// Interface:
//   Fleet fleet(5, limits, seed)     five nodes. The first ones hold region 1, which has all keys
//   fleet.pass(10s)                  time passes. Each second, instructions are given and followed
//   fleet.split(key)                 soon a region begins at the key
//   fleet.put(key, value)            begins a write; false: nobody leads the region now
//   fleet.acknowledged()             the writes that were confirmed
//   fleet.get(key)                   the value, as the leader of the region has it
//   fleet.silence(node)              the node stops, and says nothing
//   fleet.wake(node)                 it goes on
//   fleet.picture()                  what is known of nodes and regions
//   fleet.followed()                 how many instructions were followed, by kind
//   fleet.plan_by(planner)           another function gives the instructions (5i)
//
// A node without a replica of a region gets one from the region's leader, when this one speaks of
// it. Until then it gives no vote: it would not know what was committed (membership.hpp, 3f).
// Thread rule: one thread.
#pragma once

#include <patina/base/random.hpp>
#include <patina/cluster/picture.hpp>
#include <patina/fleet/fleet_replica.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

class Fleet {
 public:
  using Time = std::chrono::milliseconds;
  using Planner = std::function<std::vector<Directive>(const Picture&, const Limits&)>;
  static constexpr Time tick{100};

  Fleet(std::uint64_t nodes, const Limits& limits, std::uint64_t seed);
  void pass(Time time);
  void split(const std::string& key);
  bool put(const std::string& key, const std::string& value);
  std::optional<std::string> get(const std::string& key);

  const FleetRows& acknowledged() const { return acknowledged_; }
  const std::map<Instruction::Kind, int>& followed() const { return followed_; }
  void silence(NodeId node);
  void wake(NodeId node);
  void plan_by(Planner planner) { planner_ = std::move(planner); }

  Picture picture() const;

 private:
  struct Machine {
    bool is_up = true;
    Time heard{0};
    std::map<GroupId, FleetReplica> replicas;
    std::map<GroupId, raft::HardState> votes;  // of replicas that have gone: none is given twice
  };
  struct Letter {
    Time at;
    GroupId group;
    raft::Message message;
  };

  // These call instructions_for() and members_after() of task 5h.
  static std::vector<Directive> default_plan(const Picture& picture, const Limits& limits);
  static std::optional<raft::Configuration> next_members(const Instruction& given,
                                                         const RegionSeen& seen);

  // Of each region the one that leads; if two believe it, the later one. Otherwise any that is up.
  std::map<GroupId, const FleetReplica*> best_replicas() const;

  FleetReplica* leader_of(const std::string& key);
  FleetReplica& add(NodeId node, Region region, FleetRows rows, const raft::Configuration& members);
  void work(NodeId id, FleetReplica& replica);
  void deliver();
  void follow(const Directive& directive);

  // A node gives back what it is no member of. On a machine the region's leader tells it so.
  void clean_up();

  Limits limits_;
  Planner planner_ = default_plan;
  base::Random random_;
  Time now_{0};
  std::map<NodeId, Machine> machines_;
  std::vector<Letter> letters_;
  std::map<GroupId, raft::Configuration> born_on_;  // the members of a region when it was cut off
  std::map<GroupId, std::vector<std::string>> asked_;  // in this second
  FleetRows acknowledged_;
  std::map<Instruction::Kind, int> followed_;
  std::uint64_t last_group_ = first_region.value();
};

}  // namespace patina::cluster
