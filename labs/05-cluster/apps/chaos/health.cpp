// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// WatchedCluster::await_health(). It first asks all members for their commit indexes. The cluster
// is healthy once every member has applied each region's log up to the highest of those indexes,
// and no member is repairing.
#include "watched_cluster.hpp"

#include <server/http/client.hpp>

#include <algorithm>
#include <cstdlib>
#include <string_view>

namespace patina::chaos {

using namespace std::chrono_literals;

namespace {

using Indices = std::map<std::uint64_t, std::uint64_t>;  // by region

// Reads one numeric field of each region from the node's page /regions. Returns std::nullopt if the
// node does not answer. The search cannot mistake a stored key for a field's name, because the
// quotes in a key are escaped.
std::optional<Indices> indices_of(std::uint16_t port, const std::string& field) {
  const std::optional<std::string> page = http::get(port, "/regions", 5s);
  if (!page) return std::nullopt;
  const auto number_at = [&](std::size_t name) {
    return std::strtoull(page->c_str() + page->find(':', name) + 1, nullptr, 10);
  };
  constexpr std::string_view region = "\"region\":";
  Indices indices;
  for (auto at = page->find(region); at != std::string::npos; at = page->find(region, at + 1)) {
    const std::size_t name = page->find("\"" + field + "\":", at);
    if (name != std::string::npos) indices[number_at(at)] = number_at(name);
  }
  return indices;
}

// Returns why this node has not caught up, or an empty string if it has.
std::string lag_of(const WatchedCluster& cluster, int node, const Indices& committed) {
  const auto applied = indices_of(cluster.nodes().http_port(node), "applied");
  const auto status = cluster.ask(node, {"STATUS"});
  if (!applied || !status) return "it does not answer";
  for (const auto& [region, index] : committed) {
    const auto own = applied->find(region);
    if (own == applied->end()) return "it has no replica of region " + std::to_string(region);
    if (own->second < index)
      return "it has applied " + std::to_string(own->second) + " of " + std::to_string(index) +
             " entries of region " + std::to_string(region);
  }
  const std::size_t line = status->text.find("repairing: ");
  if (line == std::string::npos) return "";
  return "its STATUS says " + status->text.substr(line, status->text.find('\n', line) - line);
}

}  // namespace

bool WatchedCluster::await_health() {
  Indices committed;
  for (const int node : members_) {
    std::optional<Indices> known;
    if (!wait_for(120s, [&] {
          known = indices_of(nodes_.http_port(node), "committed");
          return known.has_value();
        })) {
      if (!is_over()) fail(node, "runs, and has not answered for two minutes.");
      return false;
    }
    for (const auto& [region, index] : *known)
      committed[region] = std::max(committed[region], index);
  }
  for (const int node : members_) {
    std::string lag;
    if (wait_for(120s, [&] { return (lag = lag_of(*this, node, committed)).empty(); })) continue;
    if (!is_over()) fail(node, "has not caught up in two minutes without a fault: " + lag + ".");
    return false;
  }
  return true;
}

}  // namespace patina::chaos
