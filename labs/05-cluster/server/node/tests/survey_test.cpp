// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Each node knows which replicas of any node are behind (node/surveyor.hpp).
#include <server/node/tests/scripted_cluster.hpp>

#include <testkit/catch.hpp>

namespace testkit::cluster {

namespace {

using patina::cluster::ReplicaSurvey;
using GroupIndexes = std::map<patina::cluster::GroupId, patina::raft::Index>;

Task<void> survey_into(Host& host, ReplicaSurvey& survey) {
  const std::vector<patina::cluster::RegionSeen> no_placement;
  survey = co_await host.node()->survey(no_placement);
}

ReplicaSurvey survey_by(ScriptedCluster& cluster, NodeId id) {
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

}  // namespace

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

TEST_CASE("A node that makes no report is judged by its leader, and one without a leader waits") {
  using patina::raft::Index;
  const NodeId one{1}, two{2}, three{3};
  const patina::cluster::GroupId group = patina::cluster::first_region;
  NodeConfig config;
  config.nodes = {one, two, three};
  patina::cluster::ReplicaReport follower{group, {}, one, Index{9}, Index{9}, {}, {}};
  follower.members.voters = config.nodes;
  patina::cluster::NodeReports reports{{{one, {{group, follower}}}, {two, {{group, follower}}}},
                                       {three}};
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
