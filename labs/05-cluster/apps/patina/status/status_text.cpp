// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "status_text.hpp"

#include "survey_text.hpp"
#include "zone_status.hpp"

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
std::string replicas_text(const raft::Configuration& members, const cluster::Zoning& zones) {
  if (!zones.is_empty()) return members_text(members, zones);
  std::string text;
  for (const raft::NodeId id : members.everyone())
    text += (text.empty() ? "" : " ") + std::string(members.is_learner(id) ? "+" : "") +
            raft::to_string(id);
  return text;
}

std::string node_text(cluster::NodeId node) {
  return node == raft::no_node ? "none" : "node " + raft::to_string(node);
}

std::string repairing_text(const cluster::NodeStatus& status,
                           const cluster::ReplicaSurvey& survey) {
  std::string text = "repairing: " + std::to_string(status.repairing) +
                     " Raft groups still have to reach this node\n";
  const auto is_copying = [&status](const cluster::GroupStatus& group) {
    return group.group != cluster::map_group && !group.raft.configuration.is_voter(status.id);
  };
  if (survey.is_ready() && !status.groups.empty() &&
      std::ranges::none_of(status.groups, is_copying))
    text += "  No region is on its way. If this lasts, compare the nodes' flags: all of them need "
            "the same --replicas, and all or none a --zone\n";
  return text;
}

std::string regions_text(const cluster::NodeStatus& status,
                         const std::vector<cluster::NodeId>& silent) {
  std::string text = cell("region", 6) + cell("keys", 28) + cell("leader", 8) +
                     cell("committed", 9) + cell("applied", 9) + cell("flushed", 9) + "replicas\n";
  for (const cluster::GroupStatus& group : status.groups) {
    const bool is_map = group.group == cluster::map_group;
    text += cell(is_map ? "PD" : to_string(group.group), 6);
    text += cell(is_map ? "(placement driver, TSO)" : keys_text(group.region.keys), 28);
    text += cell(node_text(group.raft.leader), 8) + cell(raft::to_string(group.raft.commit), 9);
    text += cell(raft::to_string(group.applied), 9) + cell(raft::to_string(group.durable), 9);
    text += replicas_text(group.raft.configuration, status.zones) + "\n";
  }
  for (const cluster::RegionSeen& seen : status.elsewhere) {
    // The placement driver remembers the last leader that has reported to it, even a dead one.
    const bool is_leader_up = std::ranges::count(silent, seen.leader) == 0;
    const std::string replicas = replicas_text(seen.members, status.zones);
    text += cell(to_string(seen.region.group), 6) + cell(keys_text(seen.region.keys), 28);
    text += cell(node_text(is_leader_up ? seen.leader : raft::no_node), 8);
    text += cell("-", 9) + cell("-", 9) + cell("-", 9);
    text += (replicas.empty() ? "no replica has answered" : replicas) + "\n";
  }
  return text;
}

}  // namespace

std::vector<std::string> status_warnings(const cluster::NodeStatus& status,
                                         const std::vector<cluster::NodeId>& silent,
                                         const cluster::ReplicaSurvey& survey) {
  std::vector<std::string> warnings = survey_warnings(survey, silent);
  if (const std::uint64_t count = survey.under_replicated; count > 0)
    warnings.push_back("under-replicated: " + std::to_string(count) +
                       (count == 1 ? " region" : " regions"));
  if (!status.strangers.empty())
    warnings.push_back("on a data folder that is not of this cluster: " +
                       nodes_text(status.strangers));
  if (status.accuser != raft::no_node)
    warnings.push_back(
        "not voting: this data folder was once refused, so all other nodes must admit it. Start " +
        node_text(status.accuser) + " on its true folder");
  if (std::abs(status.clock_ahead_ms) > 1000)
    warnings.push_back("this node's clock is " +
                       std::to_string(std::abs(status.clock_ahead_ms) / 1000) + " s " +
                       (status.clock_ahead_ms > 0 ? "ahead of" : "behind") +
                       " its monotonic clock: it has jumped. Timestamps do not follow the jump");
  return warnings;
}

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

std::string zones_text(const cluster::Zoning& zones, const std::vector<cluster::RegionSeen>& groups,
                       const std::vector<cluster::NodeId>& silent) {
  const std::map<std::string, ZoneShare> shares = shares_of(zones, groups);
  std::size_t width = 6;
  for (const auto& [zone, share] : shares) width = std::max(width, zone.size());
  std::string text = cell("zone", width) + cell("nodes", 8) + cell("up", 2) + cell("replicas", 8) +
                     cell("leaders", 7) + "PD votes\n";
  for (const auto& [zone, share] : shares) {
    std::string nodes;
    std::size_t up = 0;
    for (const cluster::NodeId node : share.nodes) {
      nodes += (nodes.empty() ? "" : " ") + raft::to_string(node);
      up += std::count(silent.begin(), silent.end(), node) == 0 ? 1 : 0;
    }
    text += cell(zone, width) + cell(nodes, 8) + cell(std::to_string(up), 2);
    text += cell(std::to_string(share.replicas), 8) + cell(std::to_string(share.leaders), 7);
    text += std::to_string(share.pd_votes) + (share.leads_pd ? ", and its leader\n" : "\n");
  }
  if (const std::string preferred = zones.preferred(); !preferred.empty())
    text += "preferred zone: " + preferred +
            (shares.contains(preferred) ? "\n" : ", but no node is in it\n");
  return text;
}

std::string lost_quorum_text(const cluster::NodeStatus& status,
                             const std::vector<cluster::NodeId>& silent) {
  const auto is_up = [&silent](cluster::NodeId node) {
    return std::count(silent.begin(), silent.end(), node) == 0;
  };
  for (const cluster::GroupStatus& group : status.groups) {
    const raft::Configuration& members = group.raft.configuration;
    if (silent.empty() || members.agrees(is_up)) continue;
    const bool is_pd = group.group == cluster::map_group;
    return "no quorum: " + silent_text(silent) + ", and " +
           (is_pd ? "the placement driver" : "region " + to_string(group.group)) +
           " needs a majority of " + nodes_text(members.voters);
  }
  return {};
}

std::string status_text(const cluster::NodeStatus& status,
                        const std::vector<cluster::NodeId>& silent,
                        const cluster::ReplicaSurvey& survey) {
  std::string text = "seen by node " + raft::to_string(status.id);
  if (!silent.empty()) text += "; " + silent_text(silent);
  const cluster::NodeStatus whole = surveyed_status(status, survey);
  text += "\n" + regions_text(whole, silent);
  if (!status.zones.is_empty()) text += zones_text(status.zones, all_groups(whole), silent);
  text += "version: " PATINA_VERSION "\n";
  for (const std::string& warning : status_warnings(status, silent, survey)) text += warning + "\n";
  if (status.repairing > 0) text += repairing_text(status, survey);
  if (status.safepoint != mvcc::Timestamp{})
    text += "safepoint: " + seeing::time_text(milliseconds_of(status.safepoint)) + "\n";
  return text;
}

std::string info_text(const cluster::NodeStatus& status, const InfoCounts& counts) {
  std::size_t leads = 0;
  for (const cluster::GroupStatus& group : status.groups)
    leads += group.raft.role == raft::Role::leader ? 1 : 0;
  // Clients look at the version to learn which commands they may use.
  std::string text = "# Server\r\nredis_version:7.0.0\r\nredis_mode:standalone\r\n";
  text += "patina_version:" PATINA_VERSION "\r\n";
  text += "patina_node:" + raft::to_string(status.id) + "\r\n";
  text += "# Clients\r\nconnected_clients:" + std::to_string(counts.clients) + "\r\n";
  text += "blocked_clients:" + std::to_string(counts.blocked_clients) + "\r\n";
  text += "# Memory\r\nused_memory:" + std::to_string(counts.memory_bytes) + "\r\n";
  text += "# Stats\r\ntotal_connections_received:" + std::to_string(counts.connections) + "\r\n";
  text += "total_commands_processed:" + std::to_string(counts.commands) + "\r\n";
  text += "# Replication\r\nrole:master\r\n";
  text += "# Keyspace\r\n";
  if (counts.keys > 0)
    text += "db0:keys=" + std::to_string(counts.keys) + ",expires=0,avg_ttl=0\r\n";
  text += "# Cluster\r\ncluster_enabled:0\r\n";
  text += "patina_cluster_id:" + std::to_string(status.cluster_id) + "\r\n";
  text += "patina_cluster_name:" + status.cluster_name + "\r\n";
  text += "patina_groups:" + std::to_string(status.groups.size()) + "\r\n";
  text += "patina_leads:" + std::to_string(leads) + "\r\n";
  text += "patina_log_segments:" + std::to_string(status.log_segments) + "\r\n";
  text += "patina_rows_in_memory:" + std::to_string(status.rows_in_memory) + "\r\n";
  text += "patina_regions:" + std::to_string(status.routes.size()) + "\r\n";
  if (status.zones.is_empty()) return text;
  text += "patina_zone:" + status.zones.zone_of(status.id) + "\r\n";
  for (const cluster::GroupStatus& group : status.groups)
    if (group.raft.role == raft::Role::leader)
      text += "patina_leads_" + to_string(group.group) + ":" +
              std::string(group.raft.configuration.encode().view()) + "\r\n";
  return text;
}

}  // namespace patina::app
