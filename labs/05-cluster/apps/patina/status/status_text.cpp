// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "status_text.hpp"

#include <patina/shell/words.hpp>
#include <server/observability/log_line.hpp>

#include <algorithm>
#include <cstdlib>

namespace patina::app {
namespace {

std::string cell(std::string text, std::size_t width) {
  if (text.size() < width) text.resize(width, ' ');
  return text + "  ";
}

std::string keys_text(const cluster::KeyRange& keys) {
  const std::string begin = keys.begin.empty() ? "start" : shell::quoted(keys.begin);
  return begin + " .. " + (keys.end ? "before " + shell::quoted(*keys.end) : "end");
}

// "1 2 3", and "1 2 3 +4" while node 4 copies the region.
std::string replicas_text(const raft::Configuration& members) {
  std::string text;
  for (const raft::NodeId id : members.everyone())
    text += (text.empty() ? "" : " ") + std::string(members.is_learner(id) ? "+" : "") +
            raft::to_string(id);
  return text;
}

std::string node_text(cluster::NodeId node) {
  return node == raft::no_node ? "none" : "node " + raft::to_string(node);
}

}  // namespace

std::string nodes_text(const std::vector<cluster::NodeId>& nodes) {
  std::string text = nodes.size() == 1 ? "node " : "nodes ";
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (i > 0) text += i + 1 == nodes.size() ? " and " : ", ";
    text += raft::to_string(nodes[i]);
  }
  return text;
}

std::string silent_text(const std::vector<cluster::NodeId>& silent) {
  if (silent.empty()) return {};
  return nodes_text(silent) + (silent.size() == 1 ? " is unreachable" : " are unreachable");
}

std::string status_text(const cluster::NodeStatus& status,
                        const std::vector<cluster::NodeId>& silent) {
  std::string text = "seen by node " + raft::to_string(status.id);
  if (!silent.empty()) text += "; " + silent_text(silent);
  text += "\n" + cell("region", 6) + cell("keys", 28) + cell("leader", 8) + cell("committed", 9) +
          cell("applied", 9) + cell("flushed", 9) + "replicas\n";
  for (const cluster::GroupStatus& group : status.groups) {
    const bool is_map = group.group == cluster::map_group;
    text += cell(is_map ? "PD" : to_string(group.group), 6);
    text += cell(is_map ? "(placement driver, TSO)" : keys_text(group.region.keys), 28);
    text += cell(node_text(group.raft.leader), 8) + cell(raft::to_string(group.raft.commit), 9);
    text += cell(raft::to_string(group.applied), 9) + cell(raft::to_string(group.durable), 9);
    text += replicas_text(group.raft.configuration) + "\n";
  }
  for (const cluster::Route& route : status.routes) {
    const auto is_it = [&route](const auto& group) { return group.group == route.region.group; };
    if (std::any_of(status.groups.begin(), status.groups.end(), is_it)) continue;
    text += cell(to_string(route.region.group), 6) + cell(keys_text(route.region.keys), 28) +
            "no replica here: ask another node\n";
  }
  if (status.repairing > 0)
    text += "repairing: " + std::to_string(status.repairing) +
            " Raft groups still have to reach this node\n";
  if (status.safepoint != mvcc::Timestamp{})
    text += "safepoint: " + seeing::time_text(milliseconds_of(status.safepoint)) + "\n";
  if (std::abs(status.clock_ahead_ms) > 1000)
    text += "this node's clock is " + std::to_string(std::abs(status.clock_ahead_ms) / 1000) +
            " s " + (status.clock_ahead_ms > 0 ? "ahead of" : "behind") +
            " its monotonic clock: it has jumped. Timestamps do not follow the jump\n";
  return text;
}

std::string info_text(const cluster::NodeStatus& status, std::size_t clients) {
  std::size_t leads = 0;
  for (const cluster::GroupStatus& group : status.groups)
    leads += group.raft.role == raft::Role::leader ? 1 : 0;
  // Clients look at the version to learn which commands they may use.
  std::string text = "# Server\r\nredis_version:7.0.0\r\nredis_mode:standalone\r\n";
  text += "patina_node:" + raft::to_string(status.id) + "\r\n";
  text += "# Clients\r\nconnected_clients:" + std::to_string(clients) + "\r\n";
  text += "# Replication\r\nrole:master\r\n";
  text += "# Cluster\r\ncluster_enabled:0\r\n";
  text += "patina_groups:" + std::to_string(status.groups.size()) + "\r\n";
  text += "patina_leads:" + std::to_string(leads) + "\r\n";
  text += "patina_log_segments:" + std::to_string(status.log_segments) + "\r\n";
  text += "patina_rows_in_memory:" + std::to_string(status.rows_in_memory) + "\r\n";
  return text;
}

}  // namespace patina::app
