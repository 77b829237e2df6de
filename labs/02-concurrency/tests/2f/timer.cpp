// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2f: futures that wait for a time. The time is virtual: it jumps when every task waits.
#include <testkit/catch.hpp>

#include <patina/async/driver.hpp>
#include <patina/async/flag_waker.hpp>
#include <patina/executor.hpp>
#include <patina/future.hpp>
#include <patina/oneshot.hpp>
#include <patina/task.hpp>
#include <patina/timer.hpp>

#include <chrono>
#include <functional>
#include <utility>
#include <vector>

using namespace testkit;
using namespace std::chrono_literals;
using patina::Executor;
using patina::OneshotReceiver;
using patina::OneshotSender;
using patina::Task;
using patina::VirtualTime;

static int milliseconds(patina::Driver& driver) {
  return static_cast<int>(driver.now().time_since_epoch() / 1ms);
}

static Task<> notes_after(std::chrono::milliseconds delay, patina::Driver& driver,
                          std::vector<int>& log) {
  co_await patina::sleep_for(delay);
  log.push_back(milliseconds(driver));
}

TEST_CASE("2f.23 Sleepers wake in the order of their deadlines, each at its own", "[2f.23]") {
  step("sleep for 30, 10 and 20 ms in three tasks, and note when each wakes");
  VirtualTime time;
  Executor executor(time);
  std::vector<int> log;
  std::vector<Task<>> tasks;
  for (const auto delay : {30ms, 10ms, 20ms}) tasks.push_back(notes_after(delay, time, log));
  executor.block_on(patina::join_all(std::move(tasks)));
  CHECK(log == std::vector<int>{10, 20, 30});
}

static Task<> arms_an_earlier_one(Executor& executor, patina::Driver& driver,
                                  std::vector<int>& log) {
  auto late = executor.spawn(notes_after(100ms, driver, log));
  co_await patina::sleep_for(10ms);
  step("arm a timer for 15 ms while the next one is due at 100 ms");
  co_await notes_after(5ms, driver, log);
  co_await std::move(late);
}

TEST_CASE("2f.24 A timer armed later than another but due earlier fires in time", "[2f.24]") {
  step("spawn a sleep of 100 ms, and sleep for 10 ms meanwhile");
  VirtualTime time;
  Executor executor(time);
  std::vector<int> log;
  executor.block_on(arms_an_earlier_one(executor, time, log));
  CHECK(log == std::vector<int>{15, 100});
}

static Task<> sends_after(std::chrono::milliseconds delay, OneshotSender<int> sender) {
  co_await patina::sleep_for(delay);
  static_cast<void>(std::move(sender).send(7));
}
// What a receiver gets within 10 ms if the value is sent after `delay`; 0 if nothing.
static Task<int> received_in_time(Executor& executor, std::chrono::milliseconds delay) {
  auto [sender, receiver] = patina::oneshot<int>();
  const auto sending = executor.spawn(sends_after(delay, std::move(sender)));
  co_await patina::yield_now();  // it arms its timer first
  auto answer = co_await patina::timeout(10ms, std::move(receiver));
  if (!answer) co_return 0;
  co_return **answer;
}

TEST_CASE("2f.25 timeout gives the value if it comes in time, and TimedOut otherwise", "[2f.25]") {
  VirtualTime time;
  Executor executor(time);
  step("wait for 10 ms, for a value that comes after 5 ms");
  CHECK(executor.block_on(received_in_time(executor, 5ms)) == 7);
  CHECK(milliseconds(time) == 5);
  step("wait for 10 ms, for a value that comes after 50 ms");
  CHECK(executor.block_on(received_in_time(executor, 50ms)) == 0);
  CHECK(milliseconds(time) == 15);
}

TEST_CASE("2f.26 If the value is there when the time runs out, timeout gives the value",
          "[2f.26]") {
  VirtualTime time;
  Executor executor(time);
  step("send at the very moment at which the time runs out");
  CHECK(executor.block_on(received_in_time(executor, 10ms)) == 7);
}

TEST_CASE("2f.27 A sleep that is dropped leaves no timer behind", "[2f.27]") {
  VirtualTime time;
  patina::TimerQueue timers(time);
  patina::FlagWaker flag;
  patina::Context context(flag.waker(), &timers);
  {
    auto sleep = patina::sleep_for(1h);
    step("poll a sleep twice, as a task that is woken for another reason does");
    CHECK_FALSE(sleep.poll(context).is_ready());
    CHECK_FALSE(sleep.poll(context).is_ready());
    CHECK(timers.next_deadline().has_value());
    step("drop it");
  }
  CHECK_FALSE(timers.next_deadline().has_value());
}

static Task<int> answers_after(std::chrono::milliseconds delay) {
  co_await patina::sleep_for(delay);
  co_return 7;
}

TEST_CASE("2f.42 The longest duration never runs out, and a negative one has run out already",
          "[2f.42]") {
  VirtualTime time;
  Executor executor(time);
  step("wait for an answer for as long as std::chrono can say, in nanoseconds and in hours");
  const auto longest = std::chrono::nanoseconds::max();
  CHECK(executor.block_on(patina::timeout(longest, answers_after(10ms))).has_value());
  const auto in_hours = std::chrono::hours::max();
  CHECK(executor.block_on(patina::timeout(in_hours, answers_after(10ms))).has_value());
  step("and for less than no time");
  const auto shortest = std::chrono::hours::min();
  CHECK_FALSE(executor.block_on(patina::timeout(shortest, answers_after(10ms))).has_value());
  CHECK(milliseconds(time) == 20);
}

TEST_CASE("2f.44 A sleep wakes the task that polled it last", "[2f.44]") {
  VirtualTime time;
  patina::TimerQueue timers(time);
  const patina::FlagWaker first, second;
  patina::Context first_context(first.waker(), &timers), second_context(second.waker(), &timers);
  auto sleep = patina::sleep_for(10ms);
  step("poll a sleep as one task, and then as another");
  CHECK_FALSE(sleep.poll(first_context).is_ready());
  CHECK_FALSE(sleep.poll(second_context).is_ready());
  step("let its time come");
  time.wait(timers.next_deadline());
  timers.fire();
  CHECK(second.wakes() == 1);
}

TEST_CASE("2f.50 sleep_for counts from its first poll, and is ready at its deadline and not before",
          "[2f.50]") {
  VirtualTime time;
  patina::TimerQueue timers(time);
  const patina::FlagWaker flag;
  patina::Context context(flag.waker(), &timers);
  auto sleep = patina::sleep_for(10ms);
  step("poll a sleep of 10 ms for the first time at 5 ms");
  time.wait(patina::Time(5ms));
  CHECK_FALSE(sleep.poll(context).is_ready());
  step("move it, and poll it a nanosecond before 15 ms");
  auto moved = std::move(sleep);
  time.wait(patina::Time(15ms - 1ns));
  CHECK_FALSE(moved.poll(context).is_ready());
  step("poll it at 15 ms, before the timers fire");
  time.wait(patina::Time(15ms));
  CHECK(moved.poll(context).is_ready());
  step("sleep until now, and until a time that is over");
  CHECK(patina::sleep_until(time.now()).poll(context).is_ready());
  CHECK(patina::sleep_until(patina::Time(1ms)).poll(context).is_ready());
}

struct Alarm final : patina::Wakeable {
  Alarm(std::string& all, char own) : log(all), letter(own) {}
  void wake() noexcept override { log += letter; }
  std::string& log;
  char letter;
};

struct RunsInWake final : patina::Wakeable {
  explicit RunsInWake(std::function<void()> to_run) : action(std::move(to_run)) {}
  void wake() noexcept override { action(); }
  std::function<void()> action;
};

TEST_CASE(
    "2f.51 fire wakes every timer that is due, once and in order, and cancel removes only its own",
    "[2f.51]") {
  VirtualTime time;
  patina::TimerQueue timers(time);
  std::string log;
  const auto add = [&](std::chrono::nanoseconds at, char letter) {
    return timers.add(patina::Time(at),
                      patina::Waker(patina::CountedPtr<Alarm>::make(log, letter)));
  };
  step("arm b, x and c for 20 ms, a for 10 ms, and d for a nanosecond after 20 ms; cancel x");
  const auto b = add(20ms, 'b');
  const auto x = add(20ms, 'x');
  add(20ms, 'c'), add(10ms, 'a'), add(20ms + 1ns, 'd');
  timers.cancel(x);
  step("fire at 20 ms");
  time.wait(patina::Time(20ms));
  timers.fire();
  CHECK(log == "abc");
  step("cancel b, which has fired, and fire at 30 ms");
  timers.cancel(b);
  time.wait(patina::Time(30ms));
  timers.fire();
  CHECK(log == "abcd");
  step("arm three timers for 40 ms; the first one's wake cancels e, and arms g for 50 ms");
  log.clear();
  patina::TimerId e;
  const auto meddle = [&] {
    timers.cancel(e);
    add(50ms, 'g');
  };
  timers.add(patina::Time(40ms), patina::Waker(patina::CountedPtr<RunsInWake>::make(meddle)));
  e = add(40ms, 'e');
  add(40ms, 'f');
  time.wait(patina::Time(40ms));
  timers.fire();
  CHECK((log == "f" || log == "ef"));
  log.clear();
  time.wait(patina::Time(50ms));
  timers.fire();
  CHECK(log == "g");
}

TEST_CASE("2f.62 A timeout keeps its deadline if it is polled in vain", "[2f.62]") {
  VirtualTime time;
  patina::TimerQueue timers(time);
  const patina::FlagWaker flag;
  patina::Context context(flag.waker(), &timers);
  auto [sender, receiver] = patina::oneshot<int>();
  auto waiting = patina::timeout(300ms, receiver);
  step("poll a timeout of 300 ms at 0, 100 and 250 ms");
  for (const auto now : {0ms, 100ms, 250ms}) {
    time.wait(patina::Time(now));
    REQUIRE_FALSE(waiting.poll(context).is_ready());
  }
  step("let its timer fire");
  REQUIRE(timers.next_deadline().has_value());
  time.wait(timers.next_deadline());
  timers.fire();
  CHECK(milliseconds(time) == 300);
  CHECK(flag.wakes() > 0);
  CHECK(waiting.poll(context).is_ready());
}
