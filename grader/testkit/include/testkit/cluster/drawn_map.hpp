// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// DrawnMap: regions that split at random, and a client's map that may miss some splits (5e).
// Thread rule: one thread.
#pragma once

#include <patina/cluster/region_map.hpp>
#include <testkit/cluster/drawn.hpp>

#include <algorithm>

namespace testkit {

struct DrawnMap {
  using NodeId = patina::cluster::NodeId;
  using Region = patina::cluster::Region;

  patina::cluster::RegionMap map;
  std::vector<Region> current;
  std::vector<Region> history;  // every version of every region so far
  DrawnIds ids;

  explicit DrawnMap(Dice& dice)
      : current{{patina::cluster::first_region, {}, patina::cluster::Epoch{draw_number(dice)}}},
        history(current),
        ids(dice) {
    step("the map has " + testkit::show_region(current[0]) + ", leader 1");
    map.report({current[0], NodeId{1}});
  }

  // The result may be no_node.
  NodeId draw_node(Dice& dice) const { return NodeId{ids[dice.below(4)] - 1}; }

  Region draw_recent_region(Dice& dice) const {
    return history[history.size() - 1 - dice.size(history.size() - 1)];
  }

  void split(Dice& dice) {
    for (const Region& half : halves_at(draw_key(dice))) learn(half, draw_node(dice));
  }

  void split_partly_heard(Dice& dice) {
    for (const Region& half : halves_at(draw_key(dice)))
      if (!dice.one_in(2)) learn(half, draw_node(dice));
  }

  // Makes the map forget the route of one region or, one time in eight, all of its routes.
  void forget(Dice& dice) {
    if (dice.one_in(8)) {
      step("the map forgets all regions");
      for (const auto& route : map.routes()) map.forget(route.region.group);
      return;
    }
    const patina::cluster::GroupId group = draw_recent_region(dice).group;
    step(numbered("the map forgets group ", group.value()));
    map.forget(group);
  }

  // The map learns about a region that may be out of date, because it has split since.
  void look_up(Dice& dice) {
    const Region region = draw_recent_region(dice);
    learn(region, draw_node(dice));
  }

  void compare() const {}

 private:
  std::vector<Region> halves_at(const std::string& key) {
    Region& left = *std::ranges::find_if(current, [&](auto& each) { return each.keys.has(key); });
    if (key == left.keys.begin) return {};
    ++left.epoch;
    const Region right{
        patina::cluster::GroupId{ids[current.size()]}, {key, left.keys.end}, left.epoch};
    left.keys.end = key;
    history.insert(history.end(), {left, right});
    current.push_back(right);
    return {history.end() - 2, history.end()};
  }

  void learn(const Region& region, NodeId leader) {
    step("the map learns " + testkit::show_region(region) + numbered(", leader ", leader.value()));
    map.report({region, leader});
  }
};

}  // namespace testkit
