// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Your tests of 2d. Each needs a title of its own, and a tag of its own: [2d.my7], [2d.my-idea].
//
// These tests have real threads; those in explore/ have the explorer's. A test that fails only now
// and then makes a drill's count vary. A job captures nothing: it takes its data as arguments, and
// lend() lends it a local.
#include <testkit/catch.hpp>

#include <patina/pool.hpp>

#include <stdexcept>

using namespace testkit;

TEST_CASE("install gives back the result or the exception of its function", "[2d.my1]") {
  patina::Pool pool(2);
  CHECK(pool.install([] { return 7; }) == 7);
  step("throw on a worker");
  CHECK_THROWS_AS(pool.install([] { throw std::runtime_error("lost"); }), std::runtime_error);
}
