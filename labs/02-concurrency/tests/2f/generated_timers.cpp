// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2f: random sequences on a TimerQueue. TimerModel is the contract, and TimerCalls draws the calls.
#include <testkit/catch.hpp>
#include <testkit/sequences.hpp>

#include <patina/async/driver.hpp>
#include <patina/timer.hpp>

#include <chrono>
#include <optional>
#include <set>
#include <vector>

using namespace testkit;
using patina::Time;

// Timers are numbered in the order in which they were added.
class TimerModel {
 public:
  void add(Time deadline, std::size_t timer) { armed_.emplace(deadline, timer); }

  // Nothing happens if the timer has fired, or was cancelled before.
  void cancel(Time deadline, std::size_t timer) { armed_.erase({deadline, timer}); }

  std::optional<Time> next_deadline() const {
    if (armed_.empty()) return std::nullopt;
    return armed_.begin()->first;
  }

  // Wakes all timers that are due, by deadline; those of one deadline in the order of their
  // numbers.
  std::vector<std::size_t> fire(Time now) {
    std::vector<std::size_t> due;
    while (!armed_.empty() && armed_.begin()->first <= now) {
      due.push_back(armed_.begin()->second);
      armed_.erase(armed_.begin());
    }
    return due;
  }

 private:
  std::set<std::pair<Time, std::size_t>> armed_;
};

// A Waker that writes its timer's number into a log.
struct LoggedWake final : patina::Wakeable {
  LoggedWake(std::vector<std::size_t>& its_log, std::size_t its_timer)
      : log(its_log), timer(its_timer) {}
  void wake() noexcept override { log.push_back(timer); }

  std::vector<std::size_t>& log;
  std::size_t timer;
};

// Makes each call on the real queue and on the model.
class TimerCalls {
 public:
  void add(Dice& dice) {
    const std::size_t timer = ids_.size();
    auto delay = draw_span(dice);
    if (dice.one_in(8)) delay = std::chrono::nanoseconds(-1);
    step(numbered("add timer ", timer) + ", due in " + std::to_string(delay.count()) + " ns");
    const patina::Waker waker(patina::CountedPtr<LoggedWake>::make(woken_, timer));
    ids_.push_back(timers_.add(time_.now() + delay, waker));
    model_.add(time_.now() + delay, timer);
  }

  void cancel(Dice& dice) {
    if (ids_.empty()) {
      step("cancel a timer that was never added");
      return timers_.cancel({});
    }
    const std::size_t timer = dice.below(ids_.size());
    step(numbered("cancel timer ", timer));
    timers_.cancel(ids_[timer]);
    model_.cancel(ids_[timer].deadline, timer);
  }

  void fire(Dice& dice) {
    const auto passed = draw_span(dice);
    step(numbered("let ", passed.count()) + " ns pass, and fire");
    time_.wait(time_.now() + passed);
    timers_.fire();
    const auto woken = std::exchange(woken_, {});
    const auto due = model_.fire(time_.now());
    REQUIRE(woken == due);
  }

  void compare() const {
    check(timers_.next_deadline() == model_.next_deadline(),
          "next_deadline is that of the earliest armed timer");
  }

 private:
  // Most spans are short, so that many deadlines are equal.
  static std::chrono::nanoseconds draw_span(Dice& dice) {
    const std::size_t span_max_ns = dice.one_in(3) ? std::size_t{1} << 31 : 16;
    return std::chrono::nanoseconds(dice.size(span_max_ns));
  }

  TimerModel model_;
  std::vector<std::size_t> woken_;
  patina::VirtualTime time_;
  patina::TimerQueue timers_{time_};
  std::vector<patina::TimerId> ids_;
};

TEST_CASE("2f.58 In any sequence of operations, fire wakes exactly the due timers", "[2f.58]") {
  check_sequences<TimerCalls>({&TimerCalls::add, &TimerCalls::cancel, &TimerCalls::fire}, 10'000,
                              Shrink::numbers);
}
