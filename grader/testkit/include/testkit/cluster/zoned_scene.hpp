// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ZonedScene: a Scene (scene.hpp) whose nodes are in zones, for task 5i.
//
//   const Sites sites = sites_in({"north", "north", "south"});   nodes 1 and 2, and node 3
//   ZonedScene scene({"north", "south", "west"}, "west");        the preferred zone, if there is
//   one scene.said()        "region 1: 5 for 6" if a learner on node 5 takes the place of the voter
//   on 6 scene.carry_out(), rest(100)       as Scene does scene.outlive()     how many regions
//   outlive the loss of any zone
// Thread rule: value types.
#pragma once

#include <patina/cluster/zones.hpp>
#include <server/pd/zone_planner.hpp>
#include <testkit/cluster/scene.hpp>
#include <testkit/cluster/sites.hpp>

#include <algorithm>
#include <string>
#include <vector>

namespace testkit::cluster {

using patina::cluster::Directive;
using patina::cluster::ZonePlanner;

ZonePlanner planner_for(const std::vector<std::string>& zones, std::string preferred = "");

class ZonedScene : public Scene {
 public:
  explicit ZonedScene(const std::vector<std::string>& zones, std::string preferred = "");

  ZonePlanner planner;

  std::vector<Directive> directives() const;
  std::string said() const;
  std::size_t carry_out();
  bool rest(int times_max);
  std::size_t outlive() const;

 private:
  static std::string text_of_directive(const Directive& each);
};

// Six to nine nodes in three zones, or in four.
ZonedScene draw_zoned_scene(patina::base::Random& random);

}  // namespace testkit::cluster
