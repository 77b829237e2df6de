// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2j: the memory use of a long-lived queue.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>

#include <patina/queue.hpp>

using namespace testkit;

TEST_CASE("2j.17 A queue frees its nodes while it lives, and not only at its end", "[2j.17]") {
  patina::LinkedQueue<int> queue;
  queue.push(0);
  const auto round = [&](int i) {
    for (int left = 16; left > 0; --left) queue.push(i);
    for (int left = 16; left > 0; --left) static_cast<void>(queue.pop());
  };
  // Allow for 1000 popped nodes that epoch-based reclamation has not freed yet.
  check_no_growth("push and pop 16 values", round, 100);
  step("destroy a queue of 200,000 values, which is too long for a recursion");
  for (int i = 0; i < 200'000; ++i) queue.push(i);
}
