// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4g: the rules of pessimistic locks on random rows. The model is in testkit/mvcc/hold_model.cpp.
#include <testkit/catch.hpp>
#include <testkit/mvcc/hold_model.hpp>

TEST_CASE("4g.32 Keys are held, released and prewritten with any histories and timestamps",
          "[4g.32]") {
  testkit::check_cases(250, testkit::mvcc::check_hold_rules);
}
