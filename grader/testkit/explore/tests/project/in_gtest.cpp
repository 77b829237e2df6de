// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the explorer's adapter for GoogleTest. Each test whose name begins with "Fails" must report
// exactly one failure. This file is C++11.
#include <testkit/explore/gtest.hpp>

#include <atomic>
#include <thread>

static int lost_update() {
  std::atomic<int> count(0);
  std::thread other([&] { count = count + 1; });
  count = count + 1;
  other.join();
  return count;
}

EXPLORED_TEST(Explored, FailsByExpect) { EXPECT_EQ(lost_update(), 2) << "an update is lost"; }

EXPLORED_TEST(Explored, FailsInAnotherThread) {
  std::thread([] { ASSERT_EQ(lost_update(), 2); }).join();
}

EXPLORED_TEST(Explored, FailsByRace) {
  std::string text;
  std::thread other([&] { text += "a"; });
  text += "b";
  other.join();
}

EXPLORED_TEST(Explored, Passes) {
  SCOPED_TRACE("any order");
  std::thread other([] { EXPECT_THROW(throw 1, int); });
  EXPECT_GE(lost_update(), 1);
  other.join();
}

struct Fixture : testing::Test {
  std::vector<int> numbers{1};
};

TEST_F(Fixture, PassesAndIsRestored) {
  testkit::explore::test([this] {
    numbers.push_back(lost_update());
    EXPECT_EQ(numbers.size(), 2U);
  });
  EXPECT_EQ(numbers.size(), 1U);
}

TEST(Ordinary, FailsAsEver) { EXPECT_EQ(1, 2); }
TEST(Ordinary, PassesWithRealThreads) { EXPECT_GE(lost_update(), 1); }
