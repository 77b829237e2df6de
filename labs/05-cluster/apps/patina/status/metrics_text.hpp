// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The metrics of a node, in Prometheus' text format. Labels are numbers of regions and nodes, and
// names of commands, and never keys: each value of a label costs Prometheus memory for ever.
// Thread rule: a pure function, but for what the system says of this process.
#pragma once

#include "node/measures.hpp"

#include <server/common/node_config.hpp>
#include <server/node/replica_survey.hpp>

#include <cstddef>
#include <cstdint>
#include <string>

namespace patina::app {

std::string metrics_text(const cluster::NodeStatus& status, const cluster::ReplicaSurvey& survey,
                         std::size_t silent, std::size_t clients, const Measures& measures,
                         const std::string& data_folder, bool is_ready);
std::uint64_t resident_bytes();  // of this process

}  // namespace patina::app
