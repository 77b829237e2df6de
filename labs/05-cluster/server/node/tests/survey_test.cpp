// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests that each node can find out which replicas in the cluster are behind (node/surveyor.hpp).
#include <server/node/tests/scripted_cluster.hpp>
#include <server/pd/zone_aware_planner.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {

namespace {

using patina::cluster::ReplicaSurvey;
using GroupIndexes = std::map<patina::cluster::GroupId, patina::raft::Index>;

Task<void> survey_into(Host& host, ReplicaSurvey& survey) {
  survey = co_await host.node()->survey();
}

ReplicaSurvey survey_by(FaultyCluster& cluster, NodeId id) {
  ReplicaSurvey survey;
  cluster.finish(id, [&](Host& up) { return survey_into(up, survey); });
  return survey;
}

GroupIndexes applied_on(ScriptedCluster& cluster, NodeId id) {
  GroupIndexes applied;
  for (const auto& each : cluster.node(id)->status().groups) applied[each.group] = each.applied;
  return applied;
}

bool has_reached(GroupIndexes applied, const GroupIndexes& goals) {
  return std::ranges::all_of(goals,
                             [&](const auto& goal) { return applied[goal.first] >= goal.second; });
}

Task<void> split_at_m5(Host& host) {
  const std::string key = "m5";
  const auto halves = co_await host.node()->service().split(key);
  check(halves.has_value(), "the region splits");
}

Task<void> keep_writing(ScriptedCluster& cluster, Host& host) {
  for (;;) static_cast<void>(co_await cluster.send(host, "INCR a; INCR k"));
}

Task<void> check_health_into(Host& host, std::string& obstacle) {
  obstacle = co_await host.node()->check_health();
}

bool is_healthy(FaultyCluster& cluster, NodeId id) {
  std::string obstacle;
  const sim::Time began = cluster.world().now();
  cluster.finish(id, [&](Host& up) { return check_health_into(up, obstacle); });
  check(cluster.world().now() - began < 1500ms, "the health check is quick");
  return obstacle.empty();
}

// Waits for a survey that is ready. Whenever all nodes have answered and every group has a leader,
// it also checks that the alert metrics fire iff the survey is not ready.
ReplicaSurvey first_ready_survey(FaultyCluster& cluster, NodeId id) {
  for (const sim::Time end = cluster.world().now() + 60s;; cluster.run_for(100ms)) {
    ReplicaSurvey survey = survey_by(cluster, id);
    const auto lags = [&survey](NodeId node) { return survey.lagging(node) > 0; };
    const bool alerts = survey.under_replicated > 0 || std::ranges::any_of(cluster.members(), lags);
    if (survey.unanswered.empty() && survey.leaderless == 0)
      check(alerts != survey.is_ready(), "the metrics agree with the survey");
    if (survey.is_ready()) return survey;
    check(cluster.world().now() < end, "the cluster gets ready");
  }
}

void grow_from_one_node(sim::Run& run, bool has_planner, bool has_zones) {
  FaultyCluster cluster(run, 1, [=](NodeConfig& config) {
    if (has_planner) config.planner = patina::cluster::zone_aware_planner();
    if (has_zones) config.zone = "zone" + std::to_string(config.id.value() % 3);
  });
  cluster.split("m");
  check(first_ready_survey(cluster, NodeId{1}).fragile == 3, "a single node warns of its stop");
  for (std::size_t nodes = 2; nodes <= 4; ++nodes) {
    const NodeId joined = cluster.join();
    check((first_ready_survey(cluster, joined).fragile > 0) == (nodes < 3), "two nodes warn");
    const std::size_t voters = has_planner ? std::min<std::size_t>(nodes, 3) : nodes;
    for (const NodeId id : cluster.members())
      for (const auto& each : cluster.node(id)->status().groups) {
        const patina::raft::Configuration& members = each.raft.configuration;
        check(members.voters.size() >= voters && (nodes > 3 || !members.is_joint()),
              "each replica votes");
      }
  }
}

}  // namespace

TEST_CASE("A growing cluster is ready once its new replicas vote, and warns while it is small") {
  sim::simulate(sim::seeds(2), [](sim::Run& run) { grow_from_one_node(run, false, false); });
  sim::simulate(sim::seeds(2), [](sim::Run& run) { grow_from_one_node(run, true, false); });
  sim::simulate(sim::seeds(2), [](sim::Run& run) { grow_from_one_node(run, true, true); });
}

TEST_CASE("A follower that applies entries but cannot sync them is behind") {
  sim::simulate(sim::seeds(2), [](sim::Run& run) {
    ScriptedCluster cluster(run);
    cluster.machine(cluster.distant).log_stall = Stall{0, 10s};
    cluster.ask(cluster.nearby.front(), "SET a 1");
    for (const NodeId id : cluster.members())
      check(survey_by(cluster, id).behind.at(cluster.distant) > 0, "the stalled log is noticed");
    first_ready_survey(cluster, cluster.distant);
  });
}

TEST_CASE("Nodes whose flags differ are not asked for votes that may never come") {
  using patina::raft::Index;
  const patina::cluster::GroupId group = patina::cluster::first_region;
  NodeConfig config;
  config.nodes = {NodeId{1}, NodeId{2}, NodeId{3}, NodeId{4}};
  patina::cluster::ReplicaReport replica{group, {}, NodeId{1}, Index{9}, Index{9}, {}, {}};
  replica.members.voters = {NodeId{1}, NodeId{2}, NodeId{3}};
  patina::cluster::NodeReports reports;
  for (const NodeId node : config.nodes) {
    reports.current[node] = {{group, replica}};
    reports.replicas[node] = 0;
  }
  const auto survey = [&] { return judge_replicas(goals_of(reports), reports, config); };
  CHECK(survey().lagging(NodeId{4}) == 1);
  CHECK(judge_replicas(goals_of(reports), reports, config, {{NodeId{4}}, false}).is_ready());
  reports.replicas[NodeId{2}] = 3;
  CHECK(survey().is_ready());
  for (auto& [node, groups] : reports.current) groups[group].members.voters.pop_back();
  CHECK(survey().under_replicated == 1);
}

TEST_CASE("Only a node that is cut off fails its health check") {
  sim::simulate(sim::seeds(2), [](sim::Run& run) {
    FaultyCluster cluster(run);
    cluster.settle();
    for (const NodeId cut_off : cluster.members()) {
      run.world().isolate(actor(cut_off));
      check(!is_healthy(cluster, cut_off), "a node that is cut off fails at once");
      cluster.run_for(2s);
      for (const NodeId id : cluster.members())
        check(is_healthy(cluster, id) == (id != cut_off), "the others pass");
      run.world().heal();
      cluster.settle();
    }
  });
}

TEST_CASE("No node calls the cluster ready while a replica lacks what it has missed") {
  for (const bool splits : {false, true})
    sim::simulate(sim::seeds(2), [splits](sim::Run& run) {
      ScriptedCluster cluster(run);
      const NodeId late = cluster.distant, near = cluster.nearby.front();
      cluster.lose(late);
      check(!survey_by(cluster, near).is_ready(), "a dead node is noticed");
      for (int i = 0; i < 150; ++i)
        cluster.ask(near, "SET m" + std::to_string(i) + " " + std::string(500, 'v'));
      if (splits) cluster.finish(near, split_at_m5);
      const GroupIndexes missed = applied_on(cluster, near);
      cluster.set_distance(150ms);
      cluster.restart(late);
      std::set<NodeId> witnesses;
      for (std::uint64_t turn = 0; !has_reached(applied_on(cluster, late), missed); ++turn) {
        const NodeId asked{turn % 3 + 1};
        const ReplicaSurvey survey = survey_by(cluster, asked);
        if (has_reached(applied_on(cluster, late), missed)) break;
        check(!survey.is_ready() && survey.under_replicated > 0, "the lag is noticed");
        if (survey.behind.at(late) > 0) witnesses.insert(asked);
      }
      check(witnesses.size() == 3, "every node names the one that is behind");
      cluster.run_until("it is ready", [&] { return survey_by(cluster, late).is_ready(); });
    });
}

TEST_CASE("A distant replica that keeps up with a steady load is not behind") {
  sim::simulate(sim::seeds(2), [](sim::Run& run) {
    ScriptedCluster cluster(run);
    cluster.set_distance(40ms);
    cluster.start(cluster.nearby.front(), [&](Host& up) { return keep_writing(cluster, up); });
    for (std::uint64_t turn = 0; turn < 9; ++turn) {
      const ReplicaSurvey survey = survey_by(cluster, NodeId{turn % 3 + 1});
      check(survey.is_ready() && survey.under_replicated == 0, "the cluster is ready");
    }
  });
}

TEST_CASE("A replica is behind if its leader says so, or if it knows no leader") {
  using patina::raft::Index;
  const NodeId one{1}, two{2}, three{3};
  const patina::cluster::GroupId group = patina::cluster::first_region;
  NodeConfig config;
  config.nodes = {one, two, three};
  patina::cluster::ReplicaReport follower{group, {}, one, Index{9}, Index{9}, {}, {}};
  follower.members.voters = config.nodes;
  patina::cluster::NodeReports reports;
  for (const NodeId node : config.nodes) reports.current[node] = {{group, follower}};
  const auto survey = [&] { return judge_replicas(goals_of(reports), reports, config); };
  reports.current[one][group].followers = {{two, Index{9}}, {three, Index{8}}};
  CHECK(survey().behind[three] == 1);
  reports.current[one][group].followers.back().index = Index{9};
  CHECK(survey().is_ready());
  reports.current[two][group].leader = patina::raft::no_node;
  CHECK(survey().behind[two] == 1);
  reports.current[one][group].leader = patina::raft::no_node;
  CHECK(survey().leaderless == 1);
}

TEST_CASE("A batch of GETs counts as a get, although it travels as a scan") {
  patina::cluster::AskRegion asked{{}, {}, patina::mvcc::Scan{}};
  CHECK(patina::cluster::kind_of(asked) == "scan");
  asked.batch_get.emplace();
  CHECK(patina::cluster::kind_of(asked) == "get");
}

}  // namespace testkit::cluster
