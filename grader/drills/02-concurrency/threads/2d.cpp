// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Your tests of 2d. Each needs a title of its own, and a tag of its own: [2d.my7], [2d.my-idea].
//
// These tests have real threads; those in explore/ have the explorer's. A test that fails only now
// and then makes a drill's count vary. A job captures nothing: it takes its data as arguments, and
// lend() lends it a local.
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
