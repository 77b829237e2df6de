// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The demo's cluster with zones: six processes, two in each of north, south and west, with delays
// between the zones. Clients are in the north, so that is where leaders belong.
//
// Nodes 1 to 3 create the cluster, as in the plain demo, and nodes 4 to 6 join it. So a plain demo
// can move into zones at any time, and keeps its data.
//
// Interface:
//   ZoneLayout::zone_of(node), nodes_in(zone), zoning()
//   ZoneLayout::is_kept(nodes)     has an earlier demo left a cluster with zones in the folder?
//   ZoneLayout::start(nodes)       restarts the three nodes in their zones, and adds the others
//   ZoneLayout::keep(nodes)        records in the folder that all six nodes have joined
//   led_groups(nodes)              the Raft groups, as their leaders see them; std::nullopt while a
//                                  group has no leader, or two
// Thread rule: one thread.
#pragma once

#include "processes.hpp"

#include <patina/cluster/picture.hpp>
#include <server/common/zoning.hpp>

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::app {

struct ZoneLayout {
  static constexpr std::array<std::string_view, 3> names = {"north", "south", "west"};
  static constexpr int node_count = 6;
  static constexpr int dead_after_s = 15;

  static std::string zone_of(int node);
  static std::vector<int> nodes_in(std::string_view zone);  // empty: there is no such zone
  static cluster::Zoning zoning();
  static bool is_kept(const Processes& nodes);
  static void start(Processes& nodes);
  static void keep(const Processes& nodes);
};

std::optional<std::vector<cluster::RegionSeen>> led_groups(Processes& nodes);

}  // namespace patina::app
