// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests that break a rule in each way that Catch2 cannot see, and one that passes after them.
// test_broken_rules.py expects each to get its own verdict.
#include <testkit/catch.hpp>
#include <testkit/sim/run.hpp>

#include <thread>

TEST_CASE("check") {
  CHECK(true);
  testkit::check(false, "it holds");
}

TEST_CASE("thread") {
  std::thread([] { testkit::check(false, "it holds"); }).join();
}

TEST_CASE("simulation") {
  testkit::sim::simulate([](testkit::sim::Run& run) { run.fail("planted.rule", "it fails"); });
}

TEST_CASE("simulated-check") {
  testkit::sim::simulate([](testkit::sim::Run&) { testkit::check(false, "it holds"); });
}

TEST_CASE("innocent") { testkit::check(true, "it holds"); }
