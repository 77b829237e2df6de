// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Clusters for task 5g, as somebody sees them who watches: metrics and profiles, out of a seed.
//
// Interface:
//   NodeLife life                 what happened on a node: add events, then metrics() as its text
//   Case drawn = draw_case(random)    some nodes that were watched, and which of them is slow
//   text_of(suspect)              "node 2: sort_requests", "node 2: its disk", "nobody"
//
// The metrics go through the text that real nodes write. In each case some nodes are busier, have
// run for longer, or have restarted while they were watched. If a node is slow, its own work takes
// twenty times as long as elsewhere and 50 ms or more, and commands and questions are slow on other
// nodes, too. So a solution needs no luck at a limit.
// Thread rule: value types.
#pragma once

#include <patina/base/random.hpp>
#include <patina/cluster/watched_node.hpp>
#include <server/observability/histogram.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace testkit::cluster {

using patina::base::Random;
using patina::cluster::Suspect;
using patina::cluster::WatchedNode;
using std::chrono::microseconds;

struct NodeLife {
  patina::seeing::Histogram late, syncs, commands;

  static void add(patina::seeing::Histogram& times, int events, microseconds took);
  patina::seeing::Scrape metrics() const;
};

std::string text_of(const std::optional<Suspect>& suspect);

struct Case {
  std::vector<WatchedNode> nodes;
  std::optional<Suspect> slow;
};

Case draw_case(Random& random);

}  // namespace testkit::cluster
