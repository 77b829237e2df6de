// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's functions of 5g, so that a failure report shows their calls and the nodes'
// histograms (testkit/noted_call.hpp). A test selects the wrappers with using-declarations.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/slow_node.hpp>
#include <testkit/cluster/watched_words.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace testkit::noted_slow_node {

using patina::cluster::WatchedNode;
using patina::seeing::Profile;

inline constexpr auto growth = [](double before, double after) {
  const double grown = patina::cluster::growth(before, after);
  note_growth(before, after, grown);
  return grown;
};

inline constexpr auto bound_of = [](const WatchedNode& node, std::string_view metric,
                                    double share) {
  note_watched({&node, 1});
  const std::optional<double> bound = patina::cluster::bound_of(node, metric, share);
  note_bound(metric, share, bound);
  return bound;
};

inline constexpr auto guilty_function = [](const Profile& slow,
                                           const std::vector<Profile>& others) {
  std::string guilty = patina::cluster::guilty_function(slow, others);
  note_guilty(slow, others, guilty);
  return guilty;
};

inline constexpr auto find_slow = [](const std::vector<WatchedNode>& nodes) {
  note_watched(nodes);
  std::optional<patina::cluster::Suspect> suspect = patina::cluster::find_slow(nodes);
  note_suspect(suspect);
  return suspect;
};

}  // namespace testkit::noted_slow_node
