// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2f: what timers and tasks cost.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/work.hpp>

#include <patina/executor.hpp>
#include <patina/future.hpp>
#include <patina/oneshot.hpp>
#include <patina/task.hpp>
#include <patina/timer.hpp>

#include <chrono>
#include <optional>
#include <vector>

using namespace testkit;
using namespace std::chrono_literals;
using patina::Waker;

// A future that is never ready, and hands out its Waker.
struct Waiting {
  std::vector<Waker>* wakers;
  patina::Poll<void> poll(patina::Context& context) const {
    wakers->push_back(context.waker());
    return patina::Pending{};
  }
};

TEST_CASE("2f.60 No operation searches all timers or all tasks", "[2f.60]") {
  check_work([](Meter& meter) {
    patina::VirtualTime time;
    patina::TimerQueue timers(time);
    std::vector<patina::TimerId> ids;
    const auto scattered = [&](int i) { return i * 77 % meter.size(); };
    const auto add = [&](int i) { ids.push_back(timers.add(time.now() + 1s * scattered(i), {})); };
    meter.each("add a timer", add);
    meter.each("cancel a timer", [&](int i) { timers.cancel(ids[i]); });
    meter.each("add a timer again", add);
    meter.each("next_deadline, and fire one timer", [&](int) {
      time.wait(timers.next_deadline().value_or(time.now()));
      timers.fire();
    });
    patina::Executor executor(time);
    std::vector<Waker> wakers;
    const Waiting waiting{&wakers};
    std::vector<std::optional<patina::JoinHandle<void>>> handles;
    meter.each("spawn", [&](int) { handles.emplace_back(executor.spawn(waiting)); });
    meter.all("poll", [&] { executor.run_until_stalled(); });
    meter.each("run one task among idle ones",
               [&](int) { executor.block_on(patina::yield_now()); });
    meter.each("wake", [&](int i) { wakers[i % wakers.size()].wake(); });
    meter.each("cancel a task", [&](int i) { handles[scattered(i)].reset(); });
    const std::vector<patina::YieldNow> futures(meter.size());
    meter.all("join_all", [&] { executor.block_on(patina::join_all(futures)); });
  });
}

static patina::Task<> waits_a_second(patina::OneshotReceiver<int> receiver) {
  static_cast<void>(co_await patina::timeout(1s, receiver));
}

TEST_CASE("2f.61 An executor keeps nothing of ended tasks and their timers", "[2f.61]") {
  patina::VirtualTime time;
  patina::Executor executor(time);
  const auto idle = executor.spawn(patina::sleep_for(1000h));
  check_no_growth("a task gets its value, times out or is cancelled", [&](int i) {
    auto [sender, receiver] = patina::oneshot<int>();
    std::optional handle = executor.spawn(waits_a_second(std::move(receiver)));
    if (i % 2 == 0) executor.run_until_stalled();
    if (i % 3 == 0) static_cast<void>(std::move(sender).send(i));
    if (i % 5 == 0) std::move(*handle).detach();
    if (i % 5 > 2) handle.reset();
    executor.block_on(patina::sleep_for(2s));
  });
}
