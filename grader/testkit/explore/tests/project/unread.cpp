// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// This program ignores the result of explore(), and uses no test framework. It must still exit with
// status 1.
#include <testkit/explore.hpp>

#include <atomic>
#include <thread>

static int lost_update() {
  std::atomic<int> count(0);
  std::thread other([&] { count = count + 1; });
  count = count + 1;
  other.join();
  return count;
}

int main() {
  testkit::explore::explore([] { testkit::check(lost_update() == 2, "both are counted"); });
}
