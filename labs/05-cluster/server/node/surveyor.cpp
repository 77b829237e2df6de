// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/node/surveyor.hpp>

#include <patina/cluster/calls.hpp>
#include <patina/timer.hpp>
#include <server/node/disk_watch.hpp>
#include <server/pd/roster.hpp>
#include <server/raftstore/peer_gate.hpp>
#include <server/raftstore/raft_transport.hpp>
#include <server/raftstore/replica_set.hpp>

#include <algorithm>
#include <iterator>
#include <utility>

namespace patina::cluster {

namespace {

constexpr std::chrono::milliseconds survey_lag_max{500};

struct NodeReport {
  std::uint64_t replicas = 0;
  std::vector<ReplicaReport> groups;
  std::uint64_t slow_sync_ms = 0;
};
auto fields(NodeReport& r) { return std::tie(r.replicas, r.groups, r.slow_sync_ms); }

void take_report(NodeReports& reports, NodeId node, const std::string& bytes) {
  if (!bytes.starts_with(survey_tag)) return;
  const auto report = from_bytes<NodeReport>(bytes.substr(survey_tag.size()));
  if (!report) return;
  reports.replicas[node] = report->replicas;
  reports.slow_sync_ms[node] = report->slow_sync_ms;
  GroupReports& groups = reports.current[node];
  groups.clear();
  for (const ReplicaReport& each : report->groups) groups.emplace(each.group, each);
}

}  // namespace

Task<std::string> Surveyor::answer(bool is_trusted) {
  if (!is_trusted) co_return "";
  const NodeReport report{replication_factor(context_.config), own_report(), slow_sync_ms()};
  co_return std::string(survey_tag) + to_bytes(report);
}

std::uint64_t Surveyor::slow_sync_ms() const {
  const auto tick_ms = static_cast<std::uint64_t>(context_.config.tick.count());
  return context_.groups.slow_sync_ticks() * tick_ms;
}

Task<ReplicaSurvey> Surveyor::survey() {
  std::vector<NodeId> nodes;
  std::ranges::copy_if(context_.config.nodes, std::back_inserter(nodes),
                       [this](NodeId node) { return transport_.is_alive(node); });
  NodeReports reports;
  co_await collect(reports, nodes);
  const GroupReports goals = goals_of(reports);
  std::erase_if(nodes, [&reports](NodeId node) { return !reports.current.contains(node); });
  const ClusterShape shape{roster_.leaving(), !roster_.zones().is_empty()};
  for (const Time deadline = context_.driver.now() + survey_lag_max;;) {
    ReplicaSurvey survey = judge_replicas(goals, reports, context_.config, shape);
    survey.outdated = gate_.probes().outdated_members();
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
    if (disk_.is_hung()) each.applied = raft::Index{};  // so that the replica counts as behind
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

// Returns an empty string if there is no answer.
Task<std::string> Surveyor::ask_for_report(NodeId node) {
  if (!context_.client.asker().may_call(node)) co_return "";
  std::string question(survey_tag);
  const Time deadline = context_.driver.now() + context_.config.patience.attempt;
  auto answer = co_await context_.calls.call(node, std::move(question), deadline);
  if (!answer.has_value()) co_return "";
  co_return std::move(answer.value());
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

}  // namespace patina::cluster
