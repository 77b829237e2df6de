// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/surveyor.hpp>

#include <patina/cluster/calls.hpp>
#include <patina/timer.hpp>
#include <server/pd/map_server.hpp>
#include <server/pd/roster.hpp>
#include <server/raftstore/raft_transport.hpp>
#include <server/raftstore/replica_set.hpp>

#include <algorithm>
#include <iterator>
#include <limits>
#include <utility>

namespace patina::cluster {

namespace {

// Each version of the survey RPC has a tag. The request is the tag alone, and the answer begins
// with the tag. A tag begins with 0xff, which no encoded Question or Reply does, so the two cannot
// be confused.
constexpr std::string_view survey_tag = "\xff survey 1";
constexpr std::chrono::milliseconds survey_lag_max{500};
constexpr std::string_view survey_with_factor_tag = "\xff survey 2";

struct NodeReport {
  std::uint64_t replicas = 0;
  std::vector<ReplicaReport> groups;
};
auto fields(NodeReport& r) { return std::tie(r.replicas, r.groups); }

constexpr std::string_view survey_with_disk_tag = "\xff survey 3";

struct NodeAndDiskReport {
  std::uint64_t replicas = 0;
  std::vector<ReplicaReport> groups;
  std::uint64_t slow_sync_ms = 0;
};
auto fields(NodeAndDiskReport& r) { return std::tie(r.replicas, r.groups, r.slow_sync_ms); }

void take_report(NodeReports& reports, NodeId node, const std::string& bytes) {
  std::optional<std::vector<ReplicaReport>> report;
  if (bytes.starts_with(survey_with_disk_tag)) {
    auto told = from_bytes<NodeAndDiskReport>(bytes.substr(survey_with_disk_tag.size()));
    if (!told) return;
    reports.replicas[node] = told->replicas;
    reports.slow_sync_ms[node] = told->slow_sync_ms;
    report = std::move(told->groups);
  } else if (bytes.starts_with(survey_with_factor_tag)) {
    auto told = from_bytes<NodeReport>(bytes.substr(survey_with_factor_tag.size()));
    if (!told) return;
    reports.replicas[node] = told->replicas;
    report = std::move(told->groups);
  } else if (bytes.starts_with(survey_tag)) {
    report = from_bytes<std::vector<ReplicaReport>>(bytes.substr(survey_tag.size()));
  } else if (from_bytes<Reply>(bytes)) {
    reports.outdated.insert(node);
  }
  if (!report) return;
  GroupReports& groups = reports.current[node];
  groups.clear();
  for (const ReplicaReport& each : *report) groups.emplace(each.group, each);
}

}  // namespace

bool Surveyor::is_request(std::string_view question) {
  return question == survey_tag || question == survey_with_factor_tag ||
         question == survey_with_disk_tag;
}

Task<std::string> Surveyor::answer(std::string question, bool is_trusted) {
  if (!is_trusted) co_return "";
  if (question == survey_tag) co_return question + to_bytes(own_report());
  const std::uint64_t factor = replication_factor(context_.config);
  if (question == survey_with_factor_tag)
    co_return question + to_bytes(NodeReport{factor, own_report()});
  co_return question + to_bytes(NodeAndDiskReport{factor, own_report(), slow_sync_ms()});
}

std::uint64_t Surveyor::slow_sync_ms() const {
  const auto tick_ms = static_cast<std::uint64_t>(context_.config.tick.count());
  return context_.groups.slow_sync_ticks() * tick_ms;
}

Task<ReplicaSurvey> Surveyor::survey(std::vector<RegionSeen> placement) {
  std::vector<NodeId> nodes;
  std::ranges::copy_if(context_.config.nodes, std::back_inserter(nodes),
                       [this](NodeId node) { return transport_.is_alive(node); });
  NodeReports reports;
  co_await collect(reports, nodes);
  GroupReports goals = goals_of(reports);
  if (!reports.outdated.empty()) {
    co_await ask_outdated_leaders(goals, reports);
    add_unreported(goals, placement);
  }
  std::erase_if(nodes, [&reports](NodeId node) { return !reports.current.contains(node); });
  const ClusterShape shape{roster_.leaving(), !roster_.zones().is_empty()};
  for (const Time deadline = context_.driver.now() + survey_lag_max;;) {
    ReplicaSurvey survey = judge_replicas(goals, reports, context_.config, shape);
    if (!survey.has_laggards() || context_.driver.now() >= deadline) co_return survey;
    co_await sleep_for(context_.config.tick);
    co_await collect(reports, nodes);
  }
}

std::vector<ReplicaReport> Surveyor::own_report() {
  std::vector<ReplicaReport> report;
  for (const auto& [group, node] : context_.groups.all()) {
    const raft::Status status = node->status();
    const Replica* const here = replicas_.find(group);
    ReplicaReport& each = report.emplace_back();
    each.group = group;
    if (here != nullptr) each.epoch = here->region().epoch;
    each.leader = status.leader;
    each.commit = status.commit;
    each.applied = here != nullptr ? here->applied().index : status.applied;
    each.members = status.configuration;
    for (const raft::PeerStatus& peer : status.peers)
      each.followers.push_back({peer.id, peer.match_index});
    if (status.role == raft::Role::leader)
      each.followers.push_back({status.id, synced_index(group, status)});
  }
  return report;
}

// If a sync hangs, this node reports no progress at all. Otherwise the hang would go unnoticed in a
// group that needs this node for its quorum: the commit index waits for the same sync, so the node
// would never seem to be behind.
raft::Index Surveyor::synced_index(GroupId group, const raft::Status& status) const {
  const SyncProgress& syncs = context_.groups.syncs();
  const auto lag_ticks_max = static_cast<raft::Ticks>(survey_lag_max / context_.config.tick);
  if (syncs.running_ticks() > lag_ticks_max) return raft::Index{};
  const std::optional<raft::Index> unsynced = syncs.first_unsynced(group);
  return unsynced ? *unsynced - 1 : status.last.index;
}

// Sends one RPC. Returns an empty string if there is no answer.
Task<std::string> Surveyor::ask(NodeId node, std::string question) {
  if (!context_.client.asker().may_call(node)) co_return "";
  const Time deadline = context_.driver.now() + context_.config.patience.attempt;
  auto answer = co_await context_.calls.call(node, std::move(question), deadline);
  if (!answer.has_value()) co_return "";
  co_return std::move(answer.value());
}

Task<std::string> Surveyor::ask_for_report(NodeId node) {
  std::string bytes = co_await ask(node, std::string(survey_with_disk_tag));
  if (bytes.empty() || bytes.starts_with(survey_with_disk_tag)) co_return bytes;
  bytes = co_await ask(node, std::string(survey_with_factor_tag));
  if (bytes.empty() || bytes.starts_with(survey_with_factor_tag)) co_return bytes;
  co_return co_await ask(node, std::string(survey_tag));
}

Task<void> Surveyor::collect(NodeReports& reports, std::vector<NodeId> nodes) {
  std::map<NodeId, JoinHandle<std::string>> asked;
  for (const NodeId node : nodes)
    asked.emplace(node, context_.executor.spawn(ask_for_report(node)));
  for (auto& [node, handle] : asked) {
    const std::string bytes = co_await handle;
    take_report(reports, node, bytes);
  }
}

// If a group's leader runs a version that is too old to report, this uses the leader's read index
// as the group's goal. The leader refuses if the region has split since the report. The goal is
// then the largest possible index, so that every reported replica counts as behind.
Task<void> Surveyor::ask_outdated_leaders(GroupReports& goals, const NodeReports& reports) {
  std::map<GroupId, JoinHandle<std::string>> asked;
  for (const auto& [group, goal] : goals) {
    if (group == map_group || !reports.outdated.contains(goal.leader)) continue;
    std::string question = to_bytes(Question(AskReadPoint{group, goal.epoch, {}}));
    asked.emplace(group, context_.executor.spawn(ask(goal.leader, std::move(question))));
  }
  for (auto& [group, handle] : asked) {
    const std::string bytes = co_await handle;
    const std::optional<Reply> reply = from_bytes<Reply>(bytes);
    const auto* const point = reply ? std::get_if<ReadPoint>(&*reply) : nullptr;
    goals.at(group).commit =
        point != nullptr ? point->index : raft::Index{std::numeric_limits<std::uint64_t>::max()};
  }
}

// Adds goals for the regions that no node has reported, because only nodes whose version is too old
// to report hold them so far. Without a planner, every node should hold every such region.
void Surveyor::add_unreported(GroupReports& goals, const std::vector<RegionSeen>& placement) const {
  const auto add = [&goals](GroupId group, const raft::Configuration& members) {
    const auto [goal, is_new] = goals.try_emplace(group);
    if (!is_new) return;
    goal->second.group = group;
    goal->second.members = members;
  };
  for (const RegionSeen& seen : placement) add(seen.region.group, seen.members);
  const NodeConfig& config = context_.config;
  if (config.planner) return;
  raft::Configuration everywhere;
  everywhere.voters = config.voters.empty() ? config.nodes : config.voters;
  for (const Route& route : map_server_.routes()) add(route.region.group, everywhere);
}

}  // namespace patina::cluster
