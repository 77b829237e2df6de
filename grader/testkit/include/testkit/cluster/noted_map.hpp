// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NotedRegionMap wraps the learner's RegionMap (5d), so that a failure report shows its routes and
// its calls (testkit/noted_call.hpp). note_routes(map) adds the routes of any other map.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/region_map.hpp>
#include <testkit/cluster/region_words.hpp>

#include <string>
#include <string_view>
#include <type_traits>

namespace testkit::cluster {

// The note keeps a copy of the map, so the learner's routes() needs to run only after a failure.
template <class Map>
void note_routes(const Map& map) {
  if constexpr (std::is_copy_constructible_v<Map>)
    if (keeps_notes()) note_state("map", [map] { return routes_text(map.routes()); });
}

class NotedRegionMap : public patina::cluster::RegionMap {
 public:
  using Route = patina::cluster::Route;

  bool report(const Route& route) {
    const bool is_news =
        noted_call([&] { return RegionMap::report(route); }, "report(", route, ")");
    note_routes<RegionMap>(*this);
    return is_news;
  }
  void forget(patina::cluster::GroupId group) {
    note_parts("forget(group ", group, ")");
    RegionMap::forget(group);
    note_routes<RegionMap>(*this);
  }
  const Route* find(std::string_view key) const {
    return found("find(", key, RegionMap::find(key));
  }
  const Route* find_before(std::string_view key) const {
    return found("find_before(", key, RegionMap::find_before(key));
  }

 private:
  // The learner's pointer may be invalid, so this function does not dereference it.
  static const Route* found(const char* call, std::string_view key, const Route* route) {
    note_parts(call, std::string(key), ") returns ", route == nullptr ? "nullptr" : "a route");
    return route;
  }
};

}  // namespace testkit::cluster
