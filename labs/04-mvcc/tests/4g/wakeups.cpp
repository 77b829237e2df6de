// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4g: waiters in a WaitQueue that are polled spuriously, before call() has woken them.
#include <patina/executor.hpp>
#include <patina/mvcc/wait_queue.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/restless.hpp>

#include <chrono>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;

TEST_CASE("4g.31 A spurious wake-up is no turn, and loses no later call", "[4g.31]") {
  patina::VirtualTime time;
  patina::Executor executor(time);
  WaitQueue queue;
  const WaitPlace first = queue.enter("a", Timestamp{10});
  const WaitPlace second = queue.enter("a", Timestamp{20});
  step("two places wait for a, and are polled every 10 ms");
  const auto first_turn = executor.spawn(restless(first.turn()));
  const auto second_turn = executor.spawn(restless(second.turn()));
  executor.block_on(patina::sleep_for(55ms));
  CHECK_FALSE(first_turn.is_finished());
  step("a is called twice before any task runs");
  queue.call("a");
  queue.call("a");
  executor.run_until_stalled();
  CHECK(first_turn.is_finished());
  CHECK_FALSE(second_turn.is_finished());
}
