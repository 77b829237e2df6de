// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Catch2 3 has many headers. The explorer must work in a test that includes only this one.
#if __has_include(<catch2/catch_test_macros.hpp>)
#include <catch2/catch_test_macros.hpp>

TEST_CASE("PassesWithOneHeader") {
  const int answer = 42;
  INFO("outside of an exploration");
  CAPTURE(answer);
  CHECK(answer > 0);
}
#endif
