// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "zone_layout.hpp"

#include "cli/addresses.hpp"
#include "node_info.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <numeric>
#include <set>

namespace patina::app {
namespace {

constexpr int founder_count = 3;
constexpr std::array<std::array<int, 3>, 3> one_way_ms = {{{0, 5, 15}, {5, 0, 20}, {15, 20, 0}}};

std::size_t zone_index(int node) {
  return static_cast<std::size_t>(node - 1) % ZoneLayout::names.size();
}

std::string delays_from(int node) {
  std::string text;
  for (int to = 1; to <= ZoneLayout::node_count; ++to)
    if (const int ms = one_way_ms[zone_index(node)][zone_index(to)]; ms > 0)
      text += (text.empty() ? "" : ",") + std::to_string(to) + "=" + std::to_string(ms);
  return text;
}

std::string joined_mark(const Processes& nodes) {
  return nodes.data_of(ZoneLayout::node_count) + ".joined";
}

bool is_there(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::exists(path, ignored);
}

}  // namespace

std::string ZoneLayout::zone_of(int node) { return std::string(names[zone_index(node)]); }

std::vector<int> ZoneLayout::nodes_in(std::string_view zone) {
  std::vector<int> nodes;
  for (int node = 1; node <= node_count; ++node)
    if (zone_of(node) == zone) nodes.push_back(node);
  return nodes;
}

cluster::Zoning ZoneLayout::zoning() {
  cluster::Zoning zones;
  for (int node = 1; node <= node_count; ++node)
    zones.declare({cluster::NodeId{static_cast<std::uint64_t>(node)}, zone_of(node), zone_of(1)});
  return zones;
}

bool ZoneLayout::is_kept(const Processes& nodes) {
  return is_there(nodes.data_of(founder_count + 1));
}

// The settings are passed as environment variables. Flags would be lost, because the demo's command
// `slow` replaces a node's flags. Nodes 1 to 3 may list nodes 4 to 6 as peers only once those have
// joined. From then on they must list them, because the ports may have changed since the last run.
void ZoneLayout::start(Processes& nodes) {
  nodes.stop_all();
  while (nodes.count() < node_count) nodes.add_node({});
  std::vector<int> all(node_count);
  std::iota(all.begin(), all.end(), 1);
  for (const int node : all) {
    if (node > founder_count || is_there(joined_mark(nodes))) nodes.set_peers(node, all);
    if (node > founder_count) nodes.set_variable(node, "PATINA_JOIN", "true");
    nodes.set_variable(node, "PATINA_ZONE", zone_of(node));
    nodes.set_variable(node, "PATINA_PREFER_ZONE", zone_of(1));
    nodes.set_variable(node, "PATINA_DEAD_AFTER", std::to_string(dead_after_s));
    nodes.set_variable(node, "PATINA_DELAY", delays_from(node));
    nodes.start(node);
  }
}

void ZoneLayout::keep(const Processes& nodes) { const std::ofstream mark(joined_mark(nodes)); }

std::optional<std::vector<cluster::RegionSeen>> led_groups(Processes& nodes) {
  static constexpr std::string_view prefix = "patina_leads_";
  std::vector<cluster::RegionSeen> groups;
  std::set<cluster::GroupId> ids;
  std::size_t regions = 1;
  for (int node = 1; node <= nodes.count(); ++node) {
    for (const auto& [name, value] : info_of(nodes, node)) {
      if (name == "patina_regions")
        regions = std::max(regions, read_number<std::size_t>(value).value_or(0));
      if (!name.starts_with(prefix)) continue;
      const auto group = read_number<std::uint64_t>(name.substr(prefix.size()));
      const auto members = raft::Configuration::decode(raft::Bytes(value));
      if (!group || !members || !ids.emplace(*group).second) return std::nullopt;
      cluster::RegionSeen& seen = groups.emplace_back();
      seen.region.group = cluster::GroupId{*group};
      seen.leader = cluster::NodeId{static_cast<std::uint64_t>(node)};
      seen.members = *members;
    }
  }
  if (groups.size() != regions + 1) return std::nullopt;
  return groups;
}

}  // namespace patina::app
