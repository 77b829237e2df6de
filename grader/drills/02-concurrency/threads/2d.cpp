// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 2d in this file. Give each test a unique title and a unique tag, such as
// [2d.my7] or [2d.my-idea].
//
// These tests use real threads, while the tests in explore/ use the explorer's simulated threads.
// Avoid flaky tests: they make the number of bugs that a drill catches vary from run to run. A
// job's lambda must not capture anything. Pass the job's data as arguments, and use lend() to pass
// a reference to a local variable.
#include <testkit/catch.hpp>

#include <patina/pool.hpp>
#include <patina/scope.hpp>

#include <stdexcept>

using namespace testkit;

static void throw_at_once() { throw std::runtime_error("lost"); }

TEST_CASE("A result or an exception comes back from another thread", "[2d.my1]") {
  patina::Pool pool(2);
  CHECK(pool.install([] { return 7; }) == 7);
  step("throw in a thread of a scope");
  const auto spawn_one = [](patina::Scope& scope) { scope.spawn(throw_at_once); };
  CHECK_THROWS_AS(patina::scope(spawn_one), std::runtime_error);
}
