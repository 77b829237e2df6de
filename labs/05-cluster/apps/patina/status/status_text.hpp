// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The text of STATUS and INFO about a node, for people and for programs. Thread rule: pure
// functions.
#pragma once

#include <server/common/node_config.hpp>
#include <server/node/replica_survey.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace patina::app {

std::string status_text(const cluster::NodeStatus& status,
                        const std::vector<cluster::NodeId>& silent,
                        const cluster::ReplicaSurvey& survey);

// The problems that both STATUS and the status page show. None of them names a key.
std::vector<std::string> status_warnings(const cluster::NodeStatus& status,
                                         const std::vector<cluster::NodeId>& silent,
                                         const cluster::ReplicaSurvey& survey);

struct InfoCounts {
  std::uint64_t clients = 0, blocked_clients = 0;
  std::uint64_t connections = 0, commands = 0;  // since the node's start
  std::uint64_t memory_bytes = 0;
  std::uint64_t keys = 0;  // in this node's replicas
};
std::string info_text(const cluster::NodeStatus& status, const InfoCounts& counts);

// A table with a line for each zone: its nodes, replicas and leaders.
std::string zones_text(const cluster::Zoning& zones, const std::vector<cluster::RegionSeen>& groups,
                       const std::vector<cluster::NodeId>& silent);
// Why a group on this node has no quorum; empty: each has one.
std::string lost_quorum_text(const cluster::NodeStatus& status,
                             const std::vector<cluster::NodeId>& silent);

// "node 2", "nodes 1, 2 and 3".
std::string nodes_text(const std::vector<cluster::NodeId>& nodes);
// "node 2 is silent", "nodes 2 and 3 are silent"; empty where none is.
std::string silent_text(const std::vector<cluster::NodeId>& silent);

}  // namespace patina::app
