// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5g: which node is slow, and which of its functions makes it slow.
//
// Each node shows metrics at /metrics, and a profile at /debug/profile. You get both of all nodes,
// and say who is to blame. `patina top` asks your functions, too.
//
// Interface:
//   growth(before, after)               by how much a counter has grown between two moments
//   bound_of(node, metric, share)       a time, in seconds, that this share of the events between
//                                       the two moments did not exceed
//   guilty_function(slow, others)       the function in which only the slow node spends its time
//   find_slow(nodes)                    the slow node, and why it is slow; nothing: none is
//
// Contract:
//   - a counter only grows, but it begins at 0 again when its process does. If `after` is less than
//     `before`, the counter has restarted, and all of `after` is new;
//   - bound_of reads a histogram: samples of METRIC_bucket, whose label `le` is an upper bound, and
//     which count all events up to this bound. Events with other labels count too. The answer is
//     the lowest bound that will do; infinity, if only +Inf will do; and nothing, if there were no
//     events;
//   - whoever waits for a slow node is slow, too: its clients, and other nodes. So commands and
//     questions blame nobody. Two metrics are about a node's own work:
//       patina_loop_late_seconds     how long its tasks wait for their turn of the processor
//       patina_log_sync_seconds      how long its disk takes
//   - a node is slow if its p99 of one of the two, the bound of the share 0.99, is at least 10 ms,
//     and at least ten times that of each other node. Nodes without such events do not count, and a
//     node that is the only one with them is not slow. Nor is a node that only has much to do;
//   - if tasks wait, a function is guilty, even if the node's disk is slow too. If only the disk is
//     slow, none is: its name is empty. If tasks wait at one slow node and another has a slow disk,
//     either may be named. If a disk is slow at a node whose tasks wait 10 ms or more, but not ten
//     times as long as elsewhere, any name will do;
//   - a function is judged by its own work, without that of functions that it calls: it stands last
//     in a stack. Nodes may have been watched for different times, so compare shares of samples.
//     Guilty is the function whose share is furthest above its mean share at the other nodes.
//     Each of them counts equally, and one where the function was not seen has a share of 0.
//     That includes a node with an empty profile. Of functions that are equally far above, any will
//     do. If none is above its mean, or `others` is empty, any name will do, also an empty one;
//   - find_slow may leave nodes without events out of `others`. It names a slow node even if that
//     node's own profile is empty.
// Thread rule: pure functions.
// See also: prometheus.io, rate() and histogram_quantile(); Gregg, "The flame graph", CACM 2016.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/cluster/watched_node.hpp>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::cluster {

inline double growth(double before, double after) {
  // BEGIN SOLUTION(5g)
  // STUB: static_cast<void>(before);
  // STUB: static_cast<void>(after);
  // STUB: not_implemented("5g", "say by how much a counter has grown, after a restart too");
  return after < before ? after : after - before;
  // END SOLUTION
}

inline std::optional<double> bound_of(const WatchedNode& node, std::string_view metric,
                                      double share) {
  // BEGIN SOLUTION(5g)
  // STUB: static_cast<void>(node);
  // STUB: static_cast<void>(metric);
  // STUB: static_cast<void>(share);
  // STUB: not_implemented("5g", "find the lowest bound that enough of the new events keep to");
  const std::string bucket = std::string(metric) + "_bucket";
  std::map<double, double> counts;  // new events up to each bound
  for (const seeing::Sample& sample : node.after.all(bucket)) {
    const double bound = std::strtod(sample.labels.at("le").c_str(), nullptr);
    counts[bound] += growth(node.before.value(bucket, sample.labels), sample.value);
  }
  if (counts.empty() || counts.rbegin()->second == 0) return std::nullopt;
  const double enough = share * counts.rbegin()->second;
  return std::find_if(counts.begin(), counts.end(),
                      [enough](const auto& each) { return each.second >= enough; })
      ->first;
  // END SOLUTION
}

// Helpers of your own go here.
// BEGIN SOLUTION(5g)
// STUB:
// The share of a node's samples in which each function stood last.
inline std::map<std::string, double> own_shares(const seeing::Profile& profile) {
  const auto samples = static_cast<double>(seeing::samples_in(profile));
  std::map<std::string, double> shares;
  for (const auto& [stack, count] : profile)
    if (count > 0 && !stack.empty()) shares[stack.back()] += static_cast<double>(count) / samples;
  return shares;
}

// Does the metric take much longer here than at all nodes that have it?
inline bool stands_out(const std::vector<WatchedNode>& nodes, const WatchedNode& node,
                       std::string_view metric) {
  const std::optional<double> own = bound_of(node, metric, 0.99);
  bool has_others = false;
  for (const WatchedNode& other : nodes) {
    const std::optional<double> bound = bound_of(other, metric, 0.99);
    if (other.id == node.id || !bound) continue;
    has_others = true;
    if (!own || !(*own / *bound >= 10)) return false;  // infinity is not above infinity
  }
  return own && has_others && *own >= 0.01;
}
// END SOLUTION

inline std::string guilty_function(const seeing::Profile& slow,
                                   const std::vector<seeing::Profile>& others) {
  // BEGIN SOLUTION(5g)
  // STUB: static_cast<void>(slow);
  // STUB: static_cast<void>(others);
  // STUB: not_implemented("5g", "compare how much each function works itself, here and elsewhere");
  std::map<std::string, double> excess = own_shares(slow);
  for (const seeing::Profile& other : others)
    for (const auto& [function, share] : own_shares(other))
      if (const auto found = excess.find(function); found != excess.end())
        found->second -= share / static_cast<double>(others.size());
  const auto most = std::max_element(
      excess.begin(), excess.end(),
      [](const auto& left, const auto& right) { return left.second < right.second; });
  return most == excess.end() ? "" : most->first;
  // END SOLUTION
}

inline std::optional<Suspect> find_slow(const std::vector<WatchedNode>& nodes) {
  // BEGIN SOLUTION(5g)
  // STUB: static_cast<void>(nodes);
  // STUB: not_implemented("5g", "find the node whose own work is slow, and say why");
  for (const WatchedNode& node : nodes) {
    if (!stands_out(nodes, node, "patina_loop_late_seconds")) continue;
    std::vector<seeing::Profile> others;
    for (const WatchedNode& other : nodes)
      if (other.id != node.id) others.push_back(other.profile);
    return Suspect{node.id, guilty_function(node.profile, others)};
  }
  // Second, because a sync waits for the processor too.
  for (const WatchedNode& node : nodes)
    if (stands_out(nodes, node, "patina_log_sync_seconds")) return Suspect{node.id, ""};
  return std::nullopt;
  // END SOLUTION
}

}  // namespace patina::cluster
