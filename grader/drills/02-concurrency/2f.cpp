// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 2f in this file. Give each test a unique title and a unique tag, such as
// [2f.my7] or [2f.my-idea].
//
// You can poll a future by hand: a FlagWaker counts how often it is woken. Or run it on an
// Executor, whose VirtualTime jumps ahead whenever all tasks wait. Tests with several threads
// belong in a subfolder explore/, as in task 2b.
#include <testkit/catch.hpp>

#include <patina/async/driver.hpp>
#include <patina/async/flag_waker.hpp>
#include <patina/executor.hpp>
#include <patina/future.hpp>
#include <patina/oneshot.hpp>
#include <patina/task.hpp>
#include <patina/timer.hpp>

#include <chrono>
#include <utility>

using namespace testkit;

TEST_CASE("A receiver that waits is woken by the value", "[2f.my1]") {
  patina::FlagWaker flag;
  patina::Context context(flag.waker());
  auto [sender, receiver] = patina::oneshot<int>();
  CHECK_FALSE(receiver.poll(context).is_ready());
  step("send the value");
  static_cast<void>(std::move(sender).send(7));
  CHECK(flag.wakes() == 1);
  CHECK(receiver.poll(context).is_ready());
}

static patina::Task<int> seven_after(std::chrono::milliseconds delay) {
  co_await patina::yield_now();
  co_await patina::sleep_for(delay);
  co_return 7;
}

TEST_CASE("A task goes on after a yield, and after its sleep", "[2f.my2]") {
  const std::chrono::milliseconds delay(30);
  patina::VirtualTime time;
  patina::Executor executor(time);
  const auto start = time.now();
  CHECK(executor.block_on(seven_after(delay)) == 7);
  CHECK(time.now() - start == delay);
}
