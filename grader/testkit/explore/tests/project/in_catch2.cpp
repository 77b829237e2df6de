// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the explorer's adapter for Catch2. Each test whose name begins with "Fails" must report
// exactly one failure.
#include <catch2/catch.hpp>
#include <testkit/explore.hpp>
#include <testkit/explore/catch2.hpp>

#include <atomic>
#include <thread>

static int lost_update() {
  std::atomic<int> count(0);
  std::thread other([&] { count = count + 1; });
  count = count + 1;
  other.join();
  return count;
}

EXPLORED_TEST_CASE("FailsByRequire") {
  INFO("two threads add " << 1);
  REQUIRE(lost_update() == 2);
}

EXPLORED_TEST_CASE("FailsInAnotherThread") {
  std::thread([] {
    if (lost_update() != 2) FAIL("an update is lost");
  }).join();
}

TEST_CASE("FailsUnread") {
  testkit::explore::explore([] { CHECK_FALSE(lost_update() == 1); });
}

EXPLORED_TEST_CASE("Passes") {
  const int count = lost_update();
  CAPTURE(count);
  std::thread other([] { CHECK_THROWS_AS(throw 1, int); });
  CHECK(count >= 1);
  CHECK_THAT(std::to_string(count), !Catch::Matchers::Equals("3"));
  other.join();
}

TEST_CASE("PassesWhereTheFailureIsRead") {
  CHECK(testkit::explore::explore([] { CHECK(lost_update() == 2); }).has_failed());
}

TEST_CASE("FailsAsEver") {
  INFO("outside");
  CHECK_THROWS_WITH(throw std::runtime_error("a"), "b");
}
