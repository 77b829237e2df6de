// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2l: wakes that come from another thread, while the executor's waits in the kernel or not.
#include <testkit/catch.hpp>
#include <testkit/pauses.hpp>

#include <patina/executor.hpp>
#include <patina/oneshot.hpp>
#include <patina/reactor.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/thread.hpp>

#include <chrono>
#include <optional>
#include <utility>

using namespace testkit;
using patina::EpollReactor;
using patina::Executor;

namespace rt = patina::rt;

TEST_CASE("2l.11 A value from another thread ends the wait in the kernel, whenever it comes",
          "[2l.11]") {
  EpollReactor reactor;
  Executor executor(reactor);
  step("200 times: block on a value that another thread sends");
  int sum = 0;
  for (int i = 0; i < 200; ++i) {
    auto [sender, receiver] = patina::oneshot<int>();
    rt::thread other(
        [to = std::move(sender), i]() mutable { static_cast<void>(std::move(to).send(i)); });
    sum += executor.block_on(std::move(receiver)).value_or(0);
    other.join();
  }
  CHECK(sum == 199 * 200 / 2);
}

TEST_CASE(
    "2l.15 A wait without a deadline, or with one beyond the range of an int, lasts until an "
    "interrupt",
    "[2l.15]") {
  EpollReactor reactor;
  for (const bool has_deadline : {false, true}) {
    reactor.look();  // takes the last interrupt, if a signal has ended the wait before it
    step(has_deadline ? "wait for 2^32 + 5 ms, and interrupt later" : "wait without a deadline");
    rt::atomic<bool> is_interrupted{false};
    rt::atomic<bool> has_returned{false};
    rt::thread other([&] {
      eventually([&] { return has_returned.load(); }, std::chrono::milliseconds(100));
      is_interrupted = true;
      reactor.interrupt();
    });
    const bool has_lasted = despite_signals([&] {
      const auto far = reactor.now() + std::chrono::milliseconds((1LL << 32) + 5);
      reactor.wait(has_deadline ? std::optional(far) : std::nullopt);
      return is_interrupted.load();
    });
    has_returned = true;
    other.join();
    check(has_lasted, "wait does not return before the interrupt");
  }
}
