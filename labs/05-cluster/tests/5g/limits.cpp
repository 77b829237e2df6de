// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5g: each threshold of the contract at its exact boundary, and nodes that differ from each other.
#include <patina/cluster/slow_node.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/check_answers.hpp>
#include <testkit/cluster/noted_slow_node.hpp>
#include <testkit/cluster/watched.hpp>
#include <testkit/cluster/watched_cases.hpp>
#include <testkit/rule.hpp>

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

using namespace patina::cluster;
using namespace std::chrono_literals;
using patina::seeing::Profile;
using testkit::step;
using testkit::cluster::check_answers;
using testkit::cluster::NodeLife;
using testkit::cluster::text_of;

namespace {

using testkit::noted_slow_node::bound_of;
using testkit::noted_slow_node::find_slow;
using testkit::noted_slow_node::guilty_function;

// One line of the histogram `t`.
std::string bucket(const std::string& kind, const std::string& bound, int count) {
  return "t_bucket{kind=\"" + kind + "\",le=\"" + bound + "\"} " + std::to_string(count) + "\n";
}

WatchedNode scraped(const std::string& before, const std::string& after) {
  using patina::seeing::read_scrape;
  return {patina::raft::NodeId{1},
          read_scrape(before).value_or(patina::seeing::Scrape{}),
          read_scrape(after).value_or(patina::seeing::Scrape{}),
          {}};
}

// The syncs of one node, as pairs of a count and a duration.
using Syncs = std::vector<std::pair<int, std::chrono::microseconds>>;

Syncs all_take(std::chrono::microseconds took) { return {{200, took}}; }

// Returns what find_slow reports for nodes with these syncs. The nodes have the ids 11, 12, ...
std::string blamed(const std::vector<Syncs>& disks) {
  std::vector<WatchedNode> nodes;
  for (const Syncs& disk : disks) {
    NodeLife life;
    for (const auto& [count, took] : disk) NodeLife::add(life.syncs, count, took);
    nodes.push_back({patina::raft::NodeId{11 + nodes.size()}, {}, life.metrics(), {}});
  }
  return text_of(find_slow(nodes));
}

// A profile in which `sort` and `parse` have the given percentages of the samples, and `idle` has
// the rest. It has 100 * `times` samples.
Profile shares(std::uint64_t sort, std::uint64_t parse, std::uint64_t times = 1) {
  Profile profile;
  if (sort > 0) profile[{"main", "sort"}] = sort * times;
  if (parse > 0) profile[{"main", "parse"}] = parse * times;
  if (sort + parse < 100) profile[{"main", "idle"}] = (100 - sort - parse) * times;
  return profile;
}

TEST_CASE("5g.11 A bound will do if exactly the share of the events keeps to it", "[5g.11]") {
  const WatchedNode node =
      scraped("", bucket("GET", "2.5", 4) + bucket("GET", "10", 8) + bucket("GET", "+Inf", 8));
  step("of 8 events, 4 took up to 2.5 s and 4 up to 10 s: half of them keep to 2.5 s");
  CHECK(bound_of(node, "t", 0.5) == 2.5);
  step("55 % of 8 events are more than 4");
  CHECK(bound_of(node, "t", 0.55) == 10);
  step("all of them keep to 10 s, so +Inf is not the lowest bound that will do");
  CHECK(bound_of(node, "t", 1) == 10);
}

TEST_CASE("5g.12 The new events of all labels are added up", "[5g.12]") {
  const auto text = [](int quick_gets, int slow_sets) {
    return bucket("GET", "1", quick_gets) + bucket("GET", "5", quick_gets) +
           bucket("GET", "+Inf", quick_gets) + bucket("SET", "1", 0) +
           bucket("SET", "5", slow_sets) + bucket("SET", "+Inf", slow_sets);
  };
  step("30 new GETs took up to 1 s, and 10 new SETs up to 5 s");
  const WatchedNode node = scraped(text(100, 500), text(130, 510));
  CHECK(bound_of(node, "t", 0.7) == 1);
  CHECK(bound_of(node, "t", 0.8) == 5);
  testkit::step_about(
      "seeing.counter",
      "the node has restarted, so all 30 GETs and 10 SETs of its second scrape are new");
  const WatchedNode restarted = scraped(text(100, 500), text(30, 10));
  CHECK(bound_of(restarted, "t", 0.7) == 1);
  CHECK(bound_of(restarted, "t", 0.8) == 5);
  using testkit::cluster::HistogramCase;
  check_answers(1000, testkit::cluster::draw_histogram_case, &HistogramCase::bound,
                [](const HistogramCase& drawn) { return bound_of(drawn.node, "t", drawn.share); });
}

TEST_CASE("5g.13 A slow node takes 10 ms or more, and ten times as long as each other node",
          "[5g.13]") {
  step("the syncs of node 12 take exactly 10 ms, and those of node 11 take 0.1 ms");
  CHECK(blamed({all_take(100us), all_take(10ms)}) == "node 12: its disk");
  step("5 ms are less than 10 ms");
  CHECK(blamed({all_take(100us), all_take(5ms)}) == "nobody");
  step("1 s is exactly ten times as long as 100 ms");
  CHECK(blamed({all_take(1s), all_take(100ms)}) == "node 11: its disk");
  step("500 ms are only five times as long");
  CHECK(blamed({all_take(500ms), all_take(100ms)}) == "nobody");
  step("node 11 takes ten times as long as two other nodes, but not as the third");
  CHECK(blamed({all_take(1s), all_take(1ms), all_take(500ms), all_take(1ms)}) == "nobody");
  step("a time above all bounds is ten times as long as any bound");
  CHECK(blamed({all_take(1ms), all_take(60s)}) == "node 12: its disk");
}

TEST_CASE("5g.14 Nodes are compared by the time that 99 of 100 events keep to", "[5g.14]") {
  const Syncs few_slow = {{197, 1ms}, {3, 1s}}, one_slow = {{199, 1ms}, {1, 1s}};
  step("3 of the 200 syncs of node 12 take a second: more than one in a hundred");
  CHECK(blamed({all_take(1ms), few_slow}) == "node 12: its disk");
  step("1 of its 200 syncs takes a second");
  CHECK(blamed({all_take(1ms), one_slow}) == "nobody");
  step("the other nodes are measured in the same way");
  CHECK(blamed({few_slow, all_take(1s)}) == "nobody");
  CHECK(blamed({one_slow, all_take(1s)}) == "node 12: its disk");
}

TEST_CASE("5g.15 A node without events does not count, and a node alone is not slow", "[5g.15]") {
  step("node 11 has not synced, node 12 is quick, and node 13 is slow");
  CHECK(blamed({Syncs(), all_take(1ms), all_take(1s)}) == "node 13: its disk");
  step("the slow node is the only one that has synced, or the only node");
  CHECK(blamed({Syncs(), all_take(1s)}) == "nobody");
  CHECK(blamed({all_take(1s)}) == "nobody");
  step("there are no nodes");
  CHECK(blamed({}) == "nobody");
}

TEST_CASE("5g.16 If tasks wait at a node, its function is guilty, even if its disk is slow too",
          "[5g.16]") {
  std::vector<WatchedNode> nodes;
  for (const Profile& profile : {shares(0, 40), shares(50, 50), shares(90, 0)}) {
    const auto took = nodes.size() == 1 ? 250ms : 1ms;
    NodeLife life;
    NodeLife::add(life.late, 10, took);
    NodeLife::add(life.syncs, 10, took);
    nodes.push_back({patina::raft::NodeId{11 + nodes.size()}, {}, life.metrics(), profile});
  }
  step("tasks and syncs are slow at node 12, where sort and parse have 50 % each");
  step("the other two nodes have 0 and 90 % in sort, and 40 and 0 % in parse");
  CHECK(text_of(find_slow(nodes)) == "node 12: parse");
  testkit::step_about("seeing.function",
                      "node 12 has 60 % in sort and 40 % in parse, and node 11 has 30 % in sort; "
                      "node 13 has no samples, which halves the mean");
  nodes[0].profile = shares(30, 0);
  nodes[1].profile = shares(60, 40);
  nodes[2].profile = {};
  CHECK(text_of(find_slow(nodes)) == "node 12: sort");
  testkit::step_about("seeing.function",
                      "node 11 has 100 % in sort, and the slowest disk: its profile still counts");
  NodeLife slow_disk;
  NodeLife::add(slow_disk.late, 10, 1ms);
  NodeLife::add(slow_disk.syncs, 10, 60s);
  std::vector<WatchedNode> two_slow = nodes;
  two_slow[0] = {nodes[0].id, {}, slow_disk.metrics(), shares(100, 0)};
  const std::string found = text_of(find_slow(two_slow));
  if (found != "node 11: its disk") CHECK(found == "node 12: parse");
  step("that disk is fast again; node 12 has an empty profile, and only its tasks are slow");
  NodeLife late_tasks;
  NodeLife::add(late_tasks.late, 10, 250ms);
  nodes[1] = {nodes[1].id, {}, late_tasks.metrics(), {}};
  CHECK(find_slow(nodes).value_or(Suspect{}).node.value() == 12);
}

TEST_CASE("5g.17 A share is compared with the mean of the shares at all other nodes", "[5g.17]") {
  step("here sort has 70 % and parse 30 %; each of three other nodes has 30 % in sort");
  const Profile usual = shares(30, 0);
  CHECK(guilty_function(shares(70, 30), {usual, usual, usual}) == "sort");
  step("here sort has 70 % and parse 30 %; sort has 90, 0 and 0 % elsewhere, so its mean is 30 %");
  const Profile idle = shares(0, 0);
  CHECK(guilty_function(shares(70, 30), {shares(90, 0), idle, idle}) == "sort");
  step("the same, but the node with 90 % was watched twenty times as long: it counts no more");
  CHECK(guilty_function(shares(70, 30), {idle, idle, shares(90, 0, 20)}) == "sort");
  step("the difference counts: sort has 60 % against 30 %, and parse 10 % against 1 %");
  CHECK(guilty_function(shares(60, 10), {shares(30, 1)}) == "sort");
  step("at the other node sort is in every stack, but only calls others: its own share is 0");
  const Profile calling = {{{"main", "sort", "idle"}, 100}};
  CHECK(guilty_function(shares(60, 40), {calling}) == "sort");
  step("sort and parse are equally far above their means: either will do, but not idle");
  const std::string tied = guilty_function(shares(25, 25), {idle});
  if (tied != "parse") CHECK(tied == "sort");
  step("there are no other nodes, or no samples: any name will do");
  guilty_function(shares(25, 25), {});
  guilty_function({}, {idle});
  using testkit::cluster::ProfileCase;
  check_answers(1500, testkit::cluster::draw_profile_case, &ProfileCase::guilty,
                [](const ProfileCase& drawn) { return guilty_function(drawn.slow, drawn.others); });
}

}  // namespace
