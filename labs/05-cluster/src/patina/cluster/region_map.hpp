// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5d, second part: the map of regions, from what their leaders report.
//
// The leader of each region reports its range and its epoch. Reports may come late, twice or in the
// wrong order, and the map keeps the newest ones. The map group has a map that all nodes can ask,
// and each client has a map of its own, as a cache (5e).
//
// Interface:
//   map.report(route)      a region and its leader; returns false for old news, which changes
//                          nothing
//   map.find(key)          the region that holds the key; null: unknown
//   map.find_before(key)   the region that holds the last key before this one, for scans that go
//                          backward; the empty key stands for the end: the last region of all
//   map.forget(group)      forgets a region, because its route was wrong
//   map.routes()           all regions, in the order of their keys
//
// Contract:
//   - regions in the map never overlap. A report replaces all regions that it overlaps, if its
//     epoch is not below any of theirs; otherwise it is old news;
//   - a region that has split is smaller: its newest report leaves a gap until the new region's own
//     report comes, or the other way round;
//   - a report of the same region and epoch may name another leader: the last one counts. If a
//     report names no leader, the map keeps the leader that it has for this region, and never takes
//     that of another group. If the group's range or epoch has changed, its leader may stay or go.
// REQUIRES: all reports of a group have the same `begin`, because the left half keeps the group.
// Memory: nothing stays of old news, or of a region that was replaced or forgotten.
// Thread rule: one thread.
// See also: PD's region tree, where a stale report once brought back merged regions (tikv #3868).
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/cluster/questions.hpp>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::cluster {

class RegionMap {
 public:
  bool report(Route route) {
    static_cast<void>(route);
    not_implemented("5d", "take the place of older regions that overlap, or none");
  }

  const Route* find(std::string_view key) const {
    static_cast<void>(key);
    not_implemented("5d", "find the region whose range holds the key");
  }

  const Route* find_before(std::string_view key) const {
    static_cast<void>(key);
    not_implemented("5d", "find the region of the last key before this one");
  }

  void forget(GroupId group) {
    static_cast<void>(group);
    not_implemented("5d", "take the group's region out of the map");
  }

  std::vector<Route> routes() const {
    std::vector<Route> all;
    for (const auto& [begin, route] : routes_) all.push_back(route);
    return all;
  }

 private:
  std::map<std::string, Route, std::less<>> routes_;  // by where they begin
};

}  // namespace patina::cluster
