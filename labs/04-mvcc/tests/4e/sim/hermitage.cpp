// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e: the schedules of Hermitage (github.com/ept/hermitage), step by step, with a crash of the
// store or of a client between any two steps. The store holds x = 10 and y = 20.
#include <testkit/catch.hpp>

#include <testkit/mvcc/schedule.hpp>

using namespace testkit;
using namespace testkit::mvcc;

TEST_CASE("4e.21 G0, write cycle: the writes of two transactions do not mix", "[4e.21]") {
  play_everywhere(direct_store(), {{1, "put x 11"},
                                   {2, "put x 12"},
                                   {1, "put y 21"},
                                   {1, "commit", "committed"},
                                   {3, "scan", "x=11 y=21"},
                                   {2, "put y 22"},
                                   {2, "commit", "conflict"},
                                   {4, "scan", "x=11 y=21"}});
}

TEST_CASE("4e.22 G1a, aborted read: nobody sees the writes of a transaction that is rolled back",
          "[4e.22]") {
  play_everywhere(direct_store(), {{1, "put x 101"},
                                   {2, "get x", "10"},
                                   {1, "rollback"},
                                   {2, "get x", "10"},
                                   {2, "commit", "committed"},
                                   {3, "get x", "10"}});
}

TEST_CASE(
    "4e.23 G1b, intermediate read: nobody sees a value that its own transaction has overwritten",
    "[4e.23]") {
  play_everywhere(direct_store(), {{1, "put x 101"},
                                   {2, "get x", "10"},
                                   {1, "put x 11"},
                                   {1, "commit", "committed"},
                                   {2, "get x", "10"},
                                   {2, "commit", "committed"},
                                   {3, "get x", "11"}});
}

TEST_CASE("4e.24 G1c, circular information flow: no two transactions see each other's writes",
          "[4e.24]") {
  play_everywhere(direct_store(), {{1, "put x 11"},
                                   {2, "put y 22"},
                                   {1, "get y", "20"},
                                   {2, "get x", "10"},
                                   {1, "commit", "committed"},
                                   {2, "commit", "committed"},
                                   {3, "scan", "x=11 y=22"}});
}

TEST_CASE(
    "4e.25 OTV, observed transaction vanishes: a reader that has seen a transaction goes on seeing "
    "it",
    "[4e.25]") {
  play_everywhere(direct_store(), {{1, "put x 11"},
                                   {1, "put y 19"},
                                   {2, "put x 12"},
                                   {1, "commit", "committed"},
                                   {3, "get x", "11"},
                                   {2, "put y 18"},
                                   {2, "commit", "conflict"},
                                   {3, "get y", "19"},
                                   {3, "get x", "11"}});
}

TEST_CASE("4e.26 PMP, predicate-many-preceders: a second scan finds the rows of the first",
          "[4e.26]") {
  play_everywhere(direct_store(), {{1, "scan", "x=10 y=20"},
                                   {2, "put z 30"},
                                   {2, "commit", "committed"},
                                   {1, "scan", "x=10 y=20"},
                                   {3, "scan", "x=10 y=20 z=30"}});
}

TEST_CASE("4e.27 P4, lost update: if two transactions read and write one key, only one commits",
          "[4e.27]") {
  play_everywhere(direct_store(), {{1, "get x", "10"},
                                   {2, "get x", "10"},
                                   {1, "put x 11"},
                                   {2, "put x 12"},
                                   {1, "commit", "committed"},
                                   {2, "commit", "conflict"},
                                   {3, "get x", "11"}});
}

TEST_CASE("4e.28 G-single, read skew: a reader sees all of a later transaction or nothing",
          "[4e.28]") {
  play_everywhere(direct_store(), {{1, "get x", "10"},
                                   {2, "get x", "10"},
                                   {2, "get y", "20"},
                                   {2, "put x 12"},
                                   {2, "put y 18"},
                                   {2, "commit", "committed"},
                                   {1, "get y", "20"},
                                   {1, "commit", "committed"}});
}

TEST_CASE(
    "4e.29 G-single on a write's predicate: a writer meets a conflict on rows that have changed "
    "since its start",
    "[4e.29]") {
  play_everywhere(direct_store(), {{1, "get x", "10"},
                                   {2, "put x 12"},
                                   {2, "put y 18"},
                                   {2, "commit", "committed"},
                                   {1, "turn 20 0"},
                                   {1, "commit", "conflict"},
                                   {3, "scan", "x=12 y=18"}});
}

// The schedule runs as it should, and would not if transactions were serializable.
static void expect_write_skew(const std::vector<Step>& steps) {
  play_everywhere(direct_store(), steps);
  sim::simulate([&](sim::Run& run) {
    Schedule schedule(run, direct_store());
    schedule.play(steps);
    const auto skew = check_isolation(schedule.history(), isolation::Level::serializable);
    REQUIRE(skew.has_value());
    CHECK(skew->rule() == rule_of(isolation::Anomaly::write_skew));
  });
}

TEST_CASE("4e.30 G2-item, write skew: snapshot isolation allows it, and this test shows it",
          "[4e.30]") {
  expect_write_skew({{1, "scan", "x=10 y=20"},
                     {2, "scan", "x=10 y=20"},
                     {1, "put x 11"},
                     {2, "put y 21"},
                     {1, "commit", "committed"},
                     {2, "commit", "committed"},
                     {3, "scan", "x=11 y=21"}});
}

TEST_CASE(
    "4e.31 G2, anti-dependency cycle: two transactions may each add a row that the other has not "
    "seen",
    "[4e.31]") {
  expect_write_skew({{1, "scan", "x=10 y=20"},
                     {2, "scan", "x=10 y=20"},
                     {1, "put v 30"},
                     {2, "put w 42"},
                     {1, "commit", "committed"},
                     {2, "commit", "committed"},
                     {3, "scan", "v=30 w=42 x=10 y=20"}});
}

TEST_CASE(
    "4e.42 Two transactions that would make write skew do not both commit if both write a "
    "third key",
    "[4e.42]") {
  play_everywhere(direct_store(), {{1, "scan", "x=10 y=20"},
                                   {2, "scan", "x=10 y=20"},
                                   {1, "put x 11"},
                                   {2, "put y 21"},
                                   {1, "put guard 1"},
                                   {2, "put guard 2"},
                                   {1, "commit", "committed"},
                                   {2, "commit", "conflict"},
                                   {3, "scan", "guard=1 x=11 y=20"}});
}
