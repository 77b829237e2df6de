// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "survey_text.hpp"

#include "status_text.hpp"

#include <algorithm>

namespace patina::app {

namespace {

std::string raft_groups_text(std::uint64_t count) {
  return std::to_string(count) + (count == 1 ? " Raft group" : " Raft groups");
}

}  // namespace

std::string slow_disk_text(cluster::NodeId node, std::uint64_t sync_ms) {
  return "the disk of " + nodes_text({node}) +
         " is too slow for elections to finish: a sync takes " + std::to_string(sync_ms) + " ms";
}

std::vector<std::string> survey_warnings(const cluster::ReplicaSurvey& survey,
                                         const std::vector<cluster::NodeId>& silent) {
  std::vector<std::string> warnings;
  if (!survey.outdated.empty())
    warnings.push_back(nodes_text(survey.outdated) +
                       " must be upgraded: releases before 0.7.0 are refused");
  for (const auto& [node, sync_ms] : survey.slow_sync_ms)
    warnings.push_back(slow_disk_text(node, sync_ms));
  for (const auto& [node, count] : survey.behind)
    if (count > 0)
      warnings.push_back(nodes_text({node}) + " is behind in " + raft_groups_text(count));
  for (const auto& [node, count] : survey.without_vote)
    warnings.push_back(nodes_text({node}) + " does not vote yet in " + raft_groups_text(count));
  for (const cluster::NodeId node : survey.unanswered)
    if (std::ranges::count(silent, node) == 0 && std::ranges::count(survey.outdated, node) == 0)
      warnings.push_back(nodes_text({node}) + " has not answered, and may be behind");
  if (survey.leaderless > 0)
    warnings.push_back("no leader is known for " + raft_groups_text(survey.leaderless) +
                       ", so replicas may be behind");
  return warnings;
}

std::string unready_text(const cluster::ReplicaSurvey& survey,
                         const std::vector<cluster::NodeId>& silent) {
  std::string text = silent_text(silent);
  for (const std::string& warning : survey_warnings(survey, silent))
    text += (text.empty() ? "" : "; ") + warning;
  return text.empty() ? "some regions do not have all their replicas yet" : text;
}

std::string fragile_text(const cluster::ReplicaSurvey& survey) {
  if (survey.fragile == 0) return "";
  return "a stop ends the service until the node is back: there are fewer than three voters in " +
         raft_groups_text(survey.fragile);
}

std::string positions_text(const cluster::ReplicaSurvey& survey) {
  std::string text;
  for (const auto& [group, commit] : survey.commits)
    text += (text.empty() ? "" : " ") + to_string(group) + ":" + raft::to_string(commit);
  return text;
}

}  // namespace patina::app
