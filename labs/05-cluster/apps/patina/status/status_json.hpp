// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a node knows, as JSON for programs and for its own page. Keys are in the form in which
// people can type them: as text, with quotes and \x where needed.
//
//   status_json      the node: its counts, its times, and its last slow requests
//   regions_json     the map's group and then all regions, by their keys: leader, and how far each
//                    node is. Also the regions on other nodes, and what each zone has
//   KeyDisplay       whether keys are shown, or replaced by the text `hidden_key`
// Thread rule: pure functions.
#pragma once

#include "backup/restore_status.hpp"
#include "node/measures.hpp"

#include <server/common/node_config.hpp>
#include <server/node/replica_survey.hpp>

#include <cstddef>
#include <string>
#include <vector>

namespace patina::app {

enum class KeyDisplay { shown, hidden };
inline constexpr const char* hidden_key = "(hidden)";

std::string status_json(const cluster::NodeStatus& status, const cluster::ReplicaSurvey& survey,
                        const std::vector<cluster::NodeId>& silent, std::size_t clients,
                        const Measures& measures, KeyDisplay keys, const Obstacle& restore);
std::string regions_json(const cluster::NodeStatus& status, KeyDisplay keys);

}  // namespace patina::app
