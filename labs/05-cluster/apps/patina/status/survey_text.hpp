// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The messages of STATUS and READY about replicas that are behind or do not vote yet.
//
// Interface:
//   slow_disk_text(node, sync_ms)     says that a node's disk keeps elections from finishing
//   survey_warnings(survey, silent)   one warning per problem. `silent` lists the nodes that are
//                                     already known to be unreachable; they get no warning for a
//                                     missing answer
//   unready_text(survey, silent)      all problems in one line. REQUIRES: !survey.is_ready()
//   fragile_text(survey)              warns that stopping a node would interrupt the service; empty
//                                     if it would not
//   positions_text(survey)            the commit indexes, for SNAPSHOT POSITIONS
// Thread rule: pure functions.
#pragma once

#include <server/node/replica_survey.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace patina::app {

std::string slow_disk_text(cluster::NodeId node, std::uint64_t sync_ms);
std::vector<std::string> survey_warnings(const cluster::ReplicaSurvey& survey,
                                         const std::vector<cluster::NodeId>& silent);
std::string unready_text(const cluster::ReplicaSurvey& survey,
                         const std::vector<cluster::NodeId>& silent);
std::string fragile_text(const cluster::ReplicaSurvey& survey);
std::string positions_text(const cluster::ReplicaSurvey& survey);

}  // namespace patina::app
