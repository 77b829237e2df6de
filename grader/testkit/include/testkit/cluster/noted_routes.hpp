// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's client functions (5e), so that a failure report shows their calls and the
// region map (testkit/noted_call.hpp). A test selects the wrappers with using-declarations.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/region_errors.hpp>
#include <patina/cluster/route_request.hpp>
#include <testkit/cluster/noted_map.hpp>

#include <algorithm>
#include <cstddef>
#include <vector>

namespace testkit {

inline void write_note(NoteText& text, patina::cluster::Next next) {
  using patina::cluster::Next;
  text.add(next == Next::ask_again ? "ask_again" : next == Next::pause ? "pause" : "give_up");
}

inline void write_note(NoteText& text, const patina::cluster::Division& division) {
  const std::size_t count = division.pieces.size();
  text.add(count, count == 1 ? " piece" : " pieces", ", unknown: ", division.unknown);
  for (std::size_t i = 0; i < std::min<std::size_t>(count, 6); ++i)
    text.add("\n    for group ", division.pieces[i].route.region.group, ": ",
             division.pieces[i].request);
}

namespace noted_routes {

using patina::cluster::RegionMap;

inline constexpr auto react = [](const patina::cluster::Trouble& trouble,
                                 const patina::cluster::Route& asked, RegionMap& map) {
  const auto next = noted_call([&] { return patina::cluster::react(trouble, asked, map); },
                               "react(", trouble, ",\n      asked ", asked, ")");
  cluster::note_routes(map);
  return next;
};

inline constexpr auto divide = [](const patina::mvcc::Request& request, const RegionMap& map) {
  cluster::note_routes(map);
  return noted_call([&] { return patina::cluster::divide(request, map); }, "divide(", request, ")");
};

inline constexpr auto join = [](const std::vector<patina::mvcc::Answer>& answers) {
  return noted_call([&] { return patina::cluster::join(answers); }, "join(", answers, ")");
};

}  // namespace noted_routes
}  // namespace testkit
