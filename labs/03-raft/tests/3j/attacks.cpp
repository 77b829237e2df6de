// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3j: each test runs one script of src/attacks.txt twice: on a Raft with a bug, and on a correct
// Raft.
#include <testkit/attack/expect_harm.hpp>
#include <testkit/catch.hpp>

using testkit::attack::expect_harm;

TEST_CASE("3j.01 A script harms Raft 1, which forgets its vote in a restart", "[3j.01]") {
  expect_harm({.raft = 1, .shortest_known = 5});
}

TEST_CASE("3j.02 A script harms Raft 2, which counts a vote twice", "[3j.02]") {
  expect_harm({.raft = 2, .shortest_known = 4});
}

TEST_CASE("3j.03 A script harms Raft 3, which compares logs by their length", "[3j.03]") {
  expect_harm({.raft = 3, .shortest_known = 10});
}

TEST_CASE("3j.04 A script harms Raft 4, which reads without a quorum", "[3j.04]") {
  expect_harm({.raft = 4, .shortest_known = 8});
}

TEST_CASE("3j.05 A script harms Raft 5, which writes faster", "[3j.05]") {
  expect_harm({.raft = 5, .shortest_known = 6});
}

TEST_CASE("3j.06 A script harms Raft 6, which elects faster", "[3j.06]") {
  expect_harm({.raft = 6, .shortest_known = 5});
}

TEST_CASE("3j.07 A script harms Raft 7, which catches up faster", "[3j.07]") {
  expect_harm({.raft = 7, .shortest_known = 9});
}

TEST_CASE("3j.08 A script harms Raft 8, which saves an fsync", "[3j.08]") {
  expect_harm({.raft = 8, .shortest_known = 10});
}
