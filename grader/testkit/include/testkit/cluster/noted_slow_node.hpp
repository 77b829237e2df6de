// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The learner's functions of 5g, whose calls a report shows with the nodes' histograms
// (testkit/noted_call.hpp). A test's using-declarations put them in place of the learner's.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/slow_node.hpp>
#include <testkit/cluster/watched_words.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace testkit::noted_slow_node {

using patina::cluster::WatchedNode;
using patina::seeing::Profile;

inline constexpr auto growth = [](double before, double after) {
  return noted_call([&] { return patina::cluster::growth(before, after); }, "growth(", before, ", ",
                    after, ")");
};

inline constexpr auto bound_of = [](const WatchedNode& node, std::string_view metric,
                                    double share) {
  note_state("nodes", [node] { return nodes_text({node}); });
  return noted_call([&] { return patina::cluster::bound_of(node, metric, share); },
                    "bound_of(node ", node.id, ", ", std::string(metric), ", ", share, ")");
};

inline constexpr auto guilty_function = [](const Profile& slow,
                                           const std::vector<Profile>& others) {
  return noted_call([&] { return patina::cluster::guilty_function(slow, others); },
                    "guilty_function(", slow, ",\n                others ", others, ")");
};

inline constexpr auto find_slow = [](const std::vector<WatchedNode>& nodes) {
  note_state("nodes", [nodes] { return nodes_text(nodes); });
  return noted_call([&] { return patina::cluster::find_slow(nodes); }, "find_slow(nodes)");
};

}  // namespace testkit::noted_slow_node
