// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Random cases of 5g with their answers, for check_answers.
//
// The expected answers are computed from the random events, not from the scraped metrics. No case
// depends on rounding, or on a choice that the contract leaves open, such as which of two slow
// nodes to report. The buckets of a series are ascending, as Prometheus' format demands.
// Thread rule: value types.
#pragma once

#include <patina/base/random.hpp>
#include <patina/cluster/watched_node.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace testkit::cluster {

// A node with a histogram named `t`. Between scrapes, its series may appear, change their order, or
// vanish in a restart.
struct HistogramCase {
  patina::cluster::WatchedNode node;
  double share = 1;
  std::optional<double> bound;
  std::string story() const;
};
HistogramCase draw_histogram_case(patina::base::Random& random, std::uint64_t size);

struct ProfileCase {
  patina::seeing::Profile slow;
  std::vector<patina::seeing::Profile> others;
  std::string guilty;
  std::string story() const;
};
ProfileCase draw_profile_case(patina::base::Random& random, std::uint64_t size);

// The event loop and the disk of each node are idle, fast or slow, independently of each other.
struct ClusterCase {
  std::vector<patina::cluster::WatchedNode> nodes;
  std::optional<patina::cluster::Suspect> slow;
  std::string story() const;
};
ClusterCase draw_cluster_case(patina::base::Random& random, std::uint64_t size);

}  // namespace testkit::cluster
