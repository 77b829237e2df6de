// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Moves: a cluster whose replicas move, and a bank on it.
//
//   Moves moves(run, 5);          five nodes; a region should have three replicas
//   moves.open();                 the bank opens, and has three regions, each whole
//   run.world().crash(actor(NodeId{2}));
//   moves.work_until_whole(60s);  money moves until each region has three replicas that are up
//   moves.split("d");             begins a split
//   moves.is_calm = false;        from now on replicas move without need
//   moves.is_still = true;        from now on no replica moves
//   moves.leader(), follower()    nodes with a replica of the first region
//   moves.last_of(node)           the last entry that it has of this region
//   moves.shares()                how many regions each node leads, and how many replicas it has
//   moves.stray_rows()            a row on a node without its region; "": there is none
//
// A node that says nothing for ten seconds is dead.
// Thread rule: one thread.
#pragma once

#include <server/pd/replica_planner.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/workload.hpp>

#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace testkit::cluster {

using patina::cluster::GroupId;

using patina::cluster::Instruction;
using patina::cluster::RegionSeen;

// Moves for the sake of moving, but never the last majority.
std::optional<Instruction> any_move(const RegionSeen& region, std::uint64_t nodes,
                                    patina::base::Random& random);

// Unless `is_calm`, replicas move without need. Otherwise they go where 5h wants them.
patina::cluster::Planner restless(std::uint64_t seed, const bool& is_calm);

class Moves {
  sim::Run& run_;
  const std::uint64_t requests_max_;

 public:
  // `requests_max`: in a second; a region with more is cut.
  Moves(sim::Run& run, std::uint64_t count, Workload::Client client = transfer_client,
        std::uint64_t requests_max = 5000);

  testkit::cluster::Nodes<Member> nodes;
  Notes notes;
  Workload workload;
  bool is_calm = true;    // otherwise replicas move without need
  bool is_still = false;  // nothing moves

  void open();

  // Begins to split, on any node that is up.
  void split(const std::string& key);

  void work_until_whole(sim::Duration limit);

  // Looks at all nodes meanwhile: no term of a region may have two leaders.
  void work_for(sim::Duration time);

  // Each region as its leader sees it: "1: voters 2 3 4, led by 2; "
  std::string text() const;

  bool is_whole() const;

  // Of the first region.
  NodeId leader() const;

  NodeId follower() const;
  // The last entry that a node has of the first region; 0: it has no replica.
  patina::raft::Index last_of(NodeId id) const;

  std::size_t regions() const;
  // How many regions each node leads, and how many replicas it has.
  std::map<NodeId, std::pair<int, int>> shares() const;

  std::string stray_rows() const;

 private:
  using GroupStatus = patina::cluster::GroupStatus;

  patina::cluster::Node* find(NodeId id) const;
  std::map<GroupId, std::shared_ptr<const GroupStatus>> leaders() const;

  // Three voters that are up, and have what was committed a moment ago.
  bool is_whole(const GroupStatus& leader) const;

  void tune(patina::cluster::NodeConfig& config);

  const bool has_bank_;
  std::deque<bool> splits_;  // are they done? Their tasks write it
  std::map<std::pair<GroupId, patina::raft::Term>, NodeId> led_by_;
};

}  // namespace testkit::cluster
