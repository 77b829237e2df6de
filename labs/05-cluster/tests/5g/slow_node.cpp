// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5g: who is slow, judged by what the nodes show.
#include <patina/cluster/slow_node.hpp>
#include <testkit/catch.hpp>
#include <testkit/channel.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/check_answers.hpp>
#include <testkit/cluster/noted_slow_node.hpp>
#include <testkit/cluster/watched.hpp>
#include <testkit/cluster/watched_cases.hpp>
#include <testkit/rule.hpp>

#include <cmath>
#include <string>
#include <vector>

using namespace patina::cluster;
using patina::seeing::Profile;
using std::chrono::microseconds;
using testkit::step;
using testkit::cluster::NodeLife;
using testkit::cluster::text_of;

namespace {

using testkit::noted_slow_node::bound_of;
using testkit::noted_slow_node::find_slow;
using testkit::noted_slow_node::growth;
using testkit::noted_slow_node::guilty_function;

constexpr const char* loop = "patina_loop_late_seconds";

WatchedNode watched(std::uint64_t id, const NodeLife& before, const NodeLife& after) {
  return {patina::raft::NodeId{id}, before.metrics(), after.metrics(), {{{"main", "encode"}, 100}}};
}

// Nodes that were started when somebody began to watch them. Each time is in microseconds. If tasks
// wait for their turn, it is because of sort.
struct Times {
  int late, sync, command;
};
std::vector<WatchedNode> nodes_with(const std::vector<Times>& all) {
  std::vector<WatchedNode> nodes;
  for (const Times& times : all) {
    NodeLife life;
    life.add(life.late, 100, microseconds(times.late));
    life.add(life.syncs, 100, microseconds(times.sync));
    life.add(life.commands, 100, microseconds(times.command));
    nodes.push_back(watched(nodes.size() + 1, {}, life));
    if (times.late > 10'000) nodes.back().profile[{"main", "sort"}] = 300;
  }
  return nodes;
}

TEST_CASE("5g.01 A counter has grown by the difference between two moments", "[5g.01]") {
  step("a counter goes from 10 to 25, and another one stays at 10");
  CHECK(growth(10, 25) == 15);
  CHECK(growth(10, 10) == 0);
  step("a counter of seconds has fractions, and one of bytes gets large");
  CHECK(growth(0.5, 0.75) == 0.25);
  CHECK(growth(1e15, 1e15 + 1) == 1);
}

TEST_CASE("5g.02 A counter that is lower than before has begun at zero again", "[5g.02]") {
  step("a node has counted 100 requests, restarts, and counts 30");
  CHECK(growth(100, 30) == 30);
  CHECK(growth(100, 0) == 0);
  step("a counter that is only a little lower has restarted too");
  CHECK(growth(0.75, 0.5) == 0.5);
  CHECK(growth(1e15, 1e15 - 1) == 1e15 - 1);
}

TEST_CASE("5g.03 The bound of a share is the lowest one that enough events keep to", "[5g.03]") {
  NodeLife life;
  life.add(life.late, 90, microseconds(200));
  life.add(life.late, 9, microseconds(4'000));
  life.add(life.late, 1, microseconds(20'000'000));
  const WatchedNode node = watched(1, {}, life);
  step("of 100 events, 90 took 0.2 ms, 9 took 4 ms, and one took 20 s");
  CHECK(bound_of(node, loop, 0.5) == 0.00025);
  CHECK(bound_of(node, loop, 0.95) == 0.005);
  step("no bound but +Inf is above all of them");
  CHECK(bound_of(node, loop, 0.999) == HUGE_VAL);
}

TEST_CASE("5g.04 Only events between the two moments count", "[5g.04]") {
  step("all events were before the first moment");
  NodeLife life;
  life.add(life.late, 1000, microseconds(900'000));
  const NodeLife before = life;
  CHECK_FALSE(bound_of(watched(1, before, life), loop, 0.99));
  step("a thousand old events took a second, and ten new ones took 2 ms");
  life.add(life.late, 10, microseconds(2'000));
  CHECK(bound_of(watched(1, before, life), loop, 0.99) == 0.0025);
  step("a metric that the node does not have has no events");
  CHECK_FALSE(bound_of(watched(1, before, life), "patina_other_seconds", 0.99));
}

TEST_CASE("5g.05 The slow node is the one whose own work is slow, not one that waits for it",
          "[5g.05]") {
  step("commands take longest at node 1, and tasks wait for their turn at node 2");
  CHECK(text_of(find_slow(nodes_with(
            {{200, 900, 900'000}, {90'000, 900, 90'000}, {200, 900, 900}}))) == "node 2: sort");
}

TEST_CASE("5g.06 A node with a slow disk is named, and no function of it", "[5g.06]") {
  step("syncs take 90 ms at node 3, and 0.9 ms at the others");
  CHECK(text_of(find_slow(nodes_with({{200, 900, 900}, {200, 900, 900}, {200, 90'000, 900}}))) ==
        "node 3: its disk");
  step("the same, while tasks wait for 40 ms at every node: node 3 still stands out");
  const auto suspect =
      find_slow(nodes_with({{40'000, 900, 900}, {40'000, 900, 900}, {40'000, 90'000, 900}}));
  CHECK(suspect.value_or(Suspect{}).node.value() == 3);
}

TEST_CASE("5g.07 If no node stands out, none is slow", "[5g.07]") {
  step("all disks are slow");
  CHECK(text_of(find_slow(nodes_with({{200, 90'000, 900}, {200, 90'000, 900}}))) == "nobody");
  step("all disks need more than ten seconds, and nobody can say how much more");
  CHECK(text_of(find_slow(nodes_with({{200, 20'000'000, 900}, {200, 30'000'000, 900}}))) ==
        "nobody");
  step("a node is ten times slower than the others, but all are fast");
  CHECK(text_of(find_slow(nodes_with({{90, 90, 900}, {2'000, 90, 900}, {90, 90, 900}}))) ==
        "nobody");
  step("one node has written, and the others have not");
  std::vector<WatchedNode> nodes = nodes_with({{200, 90'000, 900}, {200, 900, 900}});
  for (const char* const part : {"_bucket", "_sum", "_count"})
    nodes[1].after.metrics.erase("patina_log_sync_seconds" + std::string(part));
  CHECK(text_of(find_slow(nodes)) == "nobody");
}

TEST_CASE("5g.08 The guilty function works itself, and not through those that it calls",
          "[5g.08]") {
  const Profile usual = {{{"main", "encode"}, 50}, {{"main", "decode"}, 50}};
  const Profile slow = {{{"main", "encode"}, 50},
                        {{"main", "serve", "sort"}, 60},
                        {{"main", "split", "sort"}, 60},
                        {{"main", "serve"}, 70}};
  step("sort was seen 120 times below two callers, and serve 70 times by itself");
  CHECK(guilty_function(slow, {usual, usual}) == "sort");
}

TEST_CASE("5g.09 A function that works as much on other nodes is not guilty", "[5g.09]") {
  const Profile slow = {{{"main", "encode"}, 700}, {{"main", "sort"}, 300}};
  step("the others were watched for a tenth of the time, and sort needs a tenth of theirs");
  const Profile usual = {{{"main", "encode"}, 90}, {{"main", "sort"}, 10}};
  CHECK(guilty_function(slow, {usual, usual}) == "sort");
}

TEST_CASE("5g.10 In every cluster the slow node and its function are found", "[5g.10]") {
  patina::base::Random random(testkit::seed());
  for (int i = 0; i < 50; ++i) {
    const testkit::cluster::Case drawn = testkit::cluster::draw_case(random);
    const auto suspect = find_slow(drawn.nodes);
    const std::string found = text_of(suspect);
    if (found == text_of(drawn.slow)) continue;
    step("cluster " + std::to_string(i + 1) + " of this seed, with " +
         std::to_string(drawn.nodes.size()) + " nodes");
    if (suspect && drawn.slow && suspect->node == drawn.slow->node)
      testkit::step_about("seeing.function", "the node is the right one: compare its function");
    CHECK(found == text_of(drawn.slow));
    return;
  }
  testkit::check(true, "all slow nodes are found");
  using testkit::cluster::ClusterCase;
  testkit::cluster::check_answers(1000, testkit::cluster::draw_cluster_case, &ClusterCase::slow,
                                  [](const ClusterCase& drawn) { return find_slow(drawn.nodes); });
}

TEST_CASE("5g.18 Slow commands blame nobody, and neither do tasks that wait everywhere",
          "[5g.18]") {
  step("commands take a second at node 1, but no node's own work is slow");
  CHECK(text_of(find_slow(nodes_with({{200, 900, 1'000'000}, {200, 900, 900}}))) == "nobody");
  step("tasks wait for 90 ms at node 1, and for 40 ms at node 2");
  CHECK(text_of(find_slow(nodes_with({{90'000, 900, 900}, {40'000, 900, 900}}))) == "nobody");
}

}  // namespace
