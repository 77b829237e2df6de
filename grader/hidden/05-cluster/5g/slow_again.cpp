// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5g, hidden: the same rules with other numbers, at their limits, and two at once.
#include <patina/cluster/slow_node.hpp>
#include <testkit/catch.hpp>
#include <testkit/channel.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/watched.hpp>
#include <testkit/rule.hpp>

#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

using namespace patina::cluster;
using patina::seeing::Profile;
using std::chrono::microseconds;
using testkit::step;
using testkit::cluster::NodeLife;
using testkit::cluster::text_of;

namespace {

// Who is slow among nodes whose syncs took so many microseconds? 0: a node has not written.
std::string slow_disk_among(const std::vector<int>& syncs) {
  std::vector<WatchedNode> nodes;
  for (const int took : syncs) {
    NodeLife life;
    life.add(life.syncs, took == 0 ? 0 : 100, microseconds(took));
    nodes.push_back({patina::raft::NodeId{nodes.size() + 1}, {}, life.metrics(), {}});
  }
  return text_of(find_slow(nodes));
}

}  // namespace

TEST_CASE("5g.h01 Events with other labels count too, and restarts do not hide them", "[5g.h01]") {
  using patina::seeing::read_scrape;
  const std::string name = "patina_command_seconds_bucket";
  const WatchedNode node{
      patina::raft::NodeId{1},
      *read_scrape(name + "{kind=\"GET\",le=\"1\"} 500\n" + name +
                   "{kind=\"GET\",le=\"+Inf\"} 900\n"),
      *read_scrape(name + "{kind=\"GET\",le=\"1\"} 10\n" + name +
                   "{kind=\"GET\",le=\"+Inf\"} 10\n" + name + "{kind=\"SET\",le=\"1\"} 0\n" + name +
                   "{kind=\"SET\",le=\"+Inf\"} 30\n"),
      {}};
  step("after a restart, 10 GET took up to a second, and 30 SET took longer");
  CHECK(bound_of(node, "patina_command_seconds", 0.2) == 1);
  CHECK(bound_of(node, "patina_command_seconds", 0.5) > 1e300);
}

TEST_CASE("5g.h02 The share of a function counts, and not the number of its samples", "[5g.h02]") {
  const Profile slow = {{{"main", "apply"}, 800}, {{"main", "sum"}, 200}};
  const Profile usual = {{{"main", "apply"}, 19}, {{"main", "sum"}, 1}};
  step("apply has 800 samples of 1000 here, and 19 of 20 elsewhere");
  CHECK(guilty_function(slow, {usual}) == "sum");
}

TEST_CASE("5g.h03 Slow nodes are found in clusters of another seed", "[5g.h03]") {
  patina::base::Random random = patina::base::Random::stream(testkit::seed(), "again");
  for (int i = 0; i < 50; ++i) {
    const testkit::cluster::Case drawn = testkit::cluster::draw_case(random);
    const auto suspect = find_slow(drawn.nodes);
    const std::string found = testkit::cluster::text_of(suspect);
    if (found == testkit::cluster::text_of(drawn.slow)) continue;
    step("cluster " + std::to_string(i + 1) + " of this seed");
    if (suspect && drawn.slow && suspect->node == drawn.slow->node)
      testkit::step_about("seeing.function", "the node is the right one: compare its function");
    CHECK(found == testkit::cluster::text_of(drawn.slow));
    return;
  }
  testkit::check(true, "all slow nodes are found");
}

TEST_CASE("5g.h04 A bound is high enough if exactly as many new events keep to it as needed",
          "[5g.h04]") {
  step("40 new events, each exactly at a bound: ask for 25, 50 and 75 % of them");
  using patina::seeing::Histogram;
  patina::base::Random random(testkit::seed());
  for (int i = 0; i < 50; ++i) {
    NodeLife life;
    life.add(life.late, 500, microseconds(100));
    WatchedNode node{patina::raft::NodeId{1}, life.metrics(), {}, {}};
    if (random.chance(1, 2)) life = {};  // it has restarted
    std::vector<double> times;
    for (int event = 0; event < 40; ++event) {
      const auto took = Histogram::bounds[random.below(Histogram::bounds.size())];
      life.late.add(took);
      times.push_back(std::chrono::duration<double>(took).count());
    }
    node.after = life.metrics();
    std::sort(times.begin(), times.end());
    REQUIRE(bound_of(node, "patina_loop_late_seconds", 0.25) == times[9]);
    REQUIRE(bound_of(node, "patina_loop_late_seconds", 0.5) == times[19]);
    REQUIRE(bound_of(node, "patina_loop_late_seconds", 0.75) == times[29]);
  }
}

TEST_CASE("5g.h05 A slow node takes 10 ms, and ten times as long as each other node that works",
          "[5g.h05]") {
  step("one node syncs in 10 ms against 1 ms, and then in 5 ms against 0.1 ms");
  CHECK(slow_disk_among({1'000, 10'000, 1'000}) == "node 2: its disk");
  CHECK(slow_disk_among({100, 5'000, 100}) == "nobody");
  step("one of the others is almost as slow");
  CHECK(slow_disk_among({1'000, 50'000, 100'000}) == "nobody");
  step("one of the others has not written");
  CHECK(slow_disk_among({0, 1'000, 90'000}) == "node 3: its disk");
}

TEST_CASE("5g.h06 If tasks wait at a node, a function is guilty, although syncs are slow too",
          "[5g.h06]") {
  step("tasks and syncs are both slow at node 2, which spends its time in sort");
  NodeLife usual, slow;
  usual.add(usual.late, 100, microseconds(200));
  usual.add(usual.syncs, 100, microseconds(900));
  slow.add(slow.late, 100, microseconds(90'000));
  slow.add(slow.syncs, 100, microseconds(400'000));
  const Profile encode = {{{"main", "encode"}, 100}}, sort = {{{"main", "sort"}, 100}};
  CHECK(text_of(find_slow({{patina::raft::NodeId{1}, {}, usual.metrics(), encode},
                           {patina::raft::NodeId{2}, {}, slow.metrics(), sort},
                           {patina::raft::NodeId{3}, {}, usual.metrics(), encode}})) ==
        "node 2: sort");
}

TEST_CASE("5g.h07 Each other node counts as much, however long it was watched", "[5g.h07]") {
  const Profile slow = {{{"main", "encode"}, 60}, {{"main", "sort"}, 40}};
  const Profile longest = {{{"main", "encode"}, 100}, {{"main", "sort"}, 900}};
  const Profile other = {{{"main", "encode"}, 100}};
  step("sort has 90 % of one node's samples and none of two others: 30 % is its mean share");
  CHECK(guilty_function(slow, {longest, other, other}) == "sort");
}
