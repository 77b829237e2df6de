// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Scene: a cluster for task 5h, as the leader of the map group sees it, without any messages.
//
//   Scene scene(5);               nodes 1 to 5; all are well
//   scene.silence(3, 400s);
//   scene.region(1, {1, 2, 3});   led by node 1, with replicas on 1, 2 and 3
//   scene.said()                  "region 1: learner on 4"
//   scene.expect("nothing")       checks said(). If all that is wrong is an additional hand-over or
//                                 move, the failure names placement.balance, and not the test's
//                                 rule
//   scene.carry_out()             does what is said; learners catch up until the next time. Returns
//                                 how much has changed
//   scene.rest(100)               carries out until nothing changes; false: not in so many times
//   scene.wake()                  all nodes that are only silent are well again
//   draw_scene(random)            any cluster, with a dead node and a silent one at most
// Thread rule: value types.
#pragma once

#include <patina/base/random.hpp>
#include <patina/cluster/placement.hpp>
#include <patina/cluster/regions.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <source_location>
#include <string>
#include <utility>
#include <vector>

namespace testkit::cluster {

using patina::cluster::Instruction;
using patina::cluster::NodeId;
using patina::cluster::RegionSeen;
using Members = patina::raft::Configuration;

std::vector<NodeId> nodes_of(const std::vector<std::uint64_t>& numbers);

std::string text_of(const Members& members);

std::string text_of(const Instruction& given);

class Scene {
 public:
  explicit Scene(std::uint64_t nodes);

  patina::cluster::Picture picture;
  patina::cluster::Limits limits;

  void silence(std::uint64_t node, std::chrono::milliseconds silent);
  void wake();
  // The regions are numbered from 1, and region 2 begins at "2".
  RegionSeen& region(std::uint64_t leader, const std::vector<std::uint64_t>& voters,
                     const std::vector<std::uint64_t>& learners = {});

  std::vector<Instruction> instructions() const;
  std::string said() const;
  void expect(const std::string& expected,
              std::source_location where = std::source_location::current()) const;
  std::size_t carry_out();
  bool rest(int times_max);

  // How many regions a node leads, and how many replicas it has.
  std::size_t led_by(NodeId node) const;
  std::size_t replicas_on(NodeId node) const;

 private:
  template <class Is>
  std::size_t count(const Is& is) const {
    return static_cast<std::size_t>(
        std::count_if(picture.regions.begin(), picture.regions.end(), is));
  }

  bool is_for_balance(const Instruction& given) const;
  void carry_out(const Instruction& given);
  void split(RegionSeen& region, const std::string& at);
};

// Four to seven nodes: room for three replicas, whoever is dead.
Scene draw_scene(patina::base::Random& random);

}  // namespace testkit::cluster
