// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "status_json.hpp"

#include "status_text.hpp"
#include "zone_status.hpp"

#include <server/observability/json.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string_view>
#include <tuple>

namespace patina::app {
namespace {

namespace json = seeing::json;

// Times are numbers of microseconds: JavaScript can hold them exactly.
std::string times_json(const seeing::Histogram& times) {
  std::vector<std::string> counts;
  for (const std::uint64_t count : times.counts()) counts.push_back(json::number(count));
  const auto sum = std::chrono::duration_cast<std::chrono::microseconds>(times.sum());
  return json::object({{"count", json::number(times.count())},
                       {"sum_us", json::number(sum.count())},
                       {"counts", json::list(counts)}});
}

std::string bounds_json() {
  std::vector<std::string> bounds;
  for (const seeing::Passed bound : seeing::Histogram::bounds)
    bounds.push_back(json::number(bound.count() / 1000));
  return json::list(bounds);
}

std::string kinds_json(const seeing::RequestBook& book) {
  std::vector<std::string> kinds;
  for (const auto& [kind, told] : book.kinds())
    kinds.push_back(json::object({{"kind", json::text(kind)},
                                  {"failed", json::number(told.failed)},
                                  {"times", times_json(told.times)}}));
  return json::list(kinds);
}

std::string slow_json(const seeing::RequestBook& book, KeyDisplay keys) {
  std::vector<std::string> slow;
  for (const seeing::Request& request : book.slow()) {
    const bool is_hidden = keys == KeyDisplay::hidden && !request.about.empty();
    const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(request.took);
    slow.push_back(json::object({{"request", json::text(request.id)},
                                 {"kind", json::text(request.kind)},
                                 {"about", json::text(is_hidden ? hidden_key : request.about)},
                                 {"transaction", json::text(std::to_string(request.transaction))},
                                 {"ms", json::number(ms.count())},
                                 {"failed", json::truth(request.has_failed)},
                                 {"ended", json::text(seeing::time_text(request.ended_ms))}}));
  }
  return json::list(slow);
}

std::string replicas_json(const raft::Configuration& members, const cluster::Zoning& zones) {
  std::vector<std::string> replicas;
  for (const cluster::NodeId node : members.everyone())
    replicas.push_back(json::object({{"node", json::number(node.value())},
                                     {"zone", json::text(zones.label_of(node).zone)},
                                     {"is_learner", json::truth(members.is_learner(node))}}));
  return json::list(replicas);
}

std::string boundary_json(const std::string& key, KeyDisplay keys) {
  if (key.empty()) return json::nothing();
  return json::text(keys == KeyDisplay::hidden ? hidden_key : seeing::shown_key(key));
}

// How many regions begin before this one. A page cannot sort by the keys as they are shown.
std::string position_json(const cluster::NodeStatus& status, const cluster::Region& region) {
  const auto is_before = [&region](const auto& other) {
    return other.region.keys.begin < region.keys.begin;
  };
  const auto is_region_before = [&is_before](const cluster::GroupStatus& other) {
    return other.group != cluster::map_group && is_before(other);
  };
  return json::number(std::ranges::count_if(status.groups, is_region_before) +
                      std::ranges::count_if(status.elsewhere, is_before));
}

std::string elsewhere_json(const cluster::NodeStatus& status, KeyDisplay keys) {
  std::vector<std::string> regions;
  for (const cluster::RegionSeen& seen : status.elsewhere) {
    const auto& [begin, end] = seen.region.keys;
    regions.push_back(json::object(
        {{"region", json::number(seen.region.group.value())},
         {"position", position_json(status, seen.region)},
         {"begin", boundary_json(begin, keys)},
         {"end", boundary_json(end.value_or(""), keys)},
         {"leader", json::number(seen.leader.value())},
         {"replicas", replicas_json(seen.members, status.zones)}}));
  }
  return json::list(regions);
}

std::string zones_json(const cluster::NodeStatus& status) {
  if (status.zones.is_empty()) return json::list({});
  std::vector<std::string> zones;
  for (const auto& [zone, share] : shares_of(status.zones, all_groups(status))) {
    std::vector<std::string> nodes;
    for (const cluster::NodeId node : share.nodes) nodes.push_back(json::number(node.value()));
    zones.push_back(json::object({{"zone", json::text(zone)},
                                  {"is_preferred", json::truth(zone == status.zones.preferred())},
                                  {"nodes", json::list(nodes)},
                                  {"replicas", json::number(share.replicas)},
                                  {"leaders", json::number(share.leaders)},
                                  {"pd_votes", json::number(share.pd_votes)},
                                  {"leads_pd", json::truth(share.leads_pd)}}));
  }
  return json::list(zones);
}

std::string lagging_json(const cluster::ReplicaSurvey& survey) {
  std::vector<std::string> nodes;
  for (const auto& [node, behind] : survey.behind)
    if (const std::uint64_t count = survey.lagging(node); count > 0)
      nodes.push_back(
          json::object({{"node", json::number(node.value())}, {"replicas", json::number(count)}}));
  return json::list(nodes);
}

std::string region_json(const cluster::NodeStatus& status, const cluster::GroupStatus& group,
                        KeyDisplay keys) {
  std::vector<std::string> peers;
  for (const raft::PeerStatus& peer : group.raft.peers) {
    const std::uint64_t lag = group.raft.last.index - peer.match_index;
    peers.push_back(
        json::object({{"node", json::number(peer.id.value())}, {"lag", json::number(lag)}}));
  }
  const auto& [begin, end] = group.region.keys;
  const bool is_map = group.group == cluster::map_group;
  return json::object(
      {{"region", json::number(group.group.value())},
       {"is_map", json::truth(is_map)},
       {"position", position_json(status, group.region)},
       {"begin", boundary_json(begin, keys)},
       {"end", boundary_json(end.value_or(""), keys)},
       {"epoch", json::number(group.region.epoch.value())},
       {"leader", json::number(group.raft.leader.value())},
       {"term", json::number(group.raft.term.value())},
       {"committed", json::number(group.raft.commit.value())},
       {"applied", json::number(group.applied.value())},
       {"durable", json::number(group.durable.value())},
       {"peers", json::list(peers)},
       {"replicas", replicas_json(group.raft.configuration, status.zones)}});
}

}  // namespace

std::string status_json(const cluster::NodeStatus& status, const cluster::ReplicaSurvey& survey,
                        const std::vector<cluster::NodeId>& silent, std::size_t clients,
                        const Measures& measures, KeyDisplay keys, const Obstacle& restore) {
  std::vector<std::string> missing;
  for (const cluster::NodeId node : silent) missing.push_back(json::number(node.value()));
  std::vector<std::string> warnings;
  for (const std::string& warning : status_warnings(status, silent, survey))
    warnings.push_back(json::text(warning));
  if (restore && restore->is_final) warnings.push_back(json::text(restore->why));
  return json::object({{"node", json::number(status.id.value())},
                       {"version", json::text(PATINA_VERSION)},
                       {"silent", json::list(missing)},
                       {"warnings", json::list(warnings)},
                       {"are_keys_hidden", json::truth(keys == KeyDisplay::hidden)},
                       {"clients", json::number(clients)},
                       {"log_segments", json::number(status.log_segments)},
                       {"rows_in_memory", json::number(status.rows_in_memory)},
                       {"clock_ahead_ms", json::number(status.clock_ahead_ms)},
                       {"safepoint_ms", json::number(milliseconds_of(status.safepoint))},
                       {"repairing", json::number(status.repairing)},
                       {"under_replicated", json::number(survey.under_replicated)},
                       {"lagging", lagging_json(survey)},
                       {"bounds_us", bounds_json()},
                       {"commands", kinds_json(measures.commands())},
                       {"questions", kinds_json(measures.questions())},
                       {"syncs", times_json(measures.syncs())},
                       {"flushes", times_json(measures.flushes())},
                       {"loop_late", times_json(measures.loop_late())},
                       {"slow_commands", slow_json(measures.commands(), keys)},
                       {"slow_questions", slow_json(measures.questions(), KeyDisplay::shown)}});
}

std::string regions_json(const cluster::NodeStatus& status, KeyDisplay keys) {
  std::vector<const cluster::GroupStatus*> groups;
  for (const cluster::GroupStatus& group : status.groups) groups.push_back(&group);
  std::sort(groups.begin(), groups.end(), [](const auto* left, const auto* right) {
    const auto place = [](const cluster::GroupStatus& each) {
      return std::tuple(each.group != cluster::map_group, std::string_view(each.region.keys.begin));
    };
    return place(*left) < place(*right);
  });
  std::vector<std::string> regions;
  for (const cluster::GroupStatus* const group : groups)
    regions.push_back(region_json(status, *group, keys));
  return json::object({{"node", json::number(status.id.value())},
                       {"regions", json::list(regions)},
                       {"elsewhere", elsewhere_json(status, keys)},
                       {"zones", zones_json(status)}});
}

}  // namespace patina::app
