// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2f: random sequences of calls on a TimerQueue, and on the sleeps and timeouts that use it.
// TimerModel models the contract, and TimerCalls chooses and makes the calls.
#include <testkit/catch.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <patina/async/driver.hpp>
#include <patina/async/flag_waker.hpp>
#include <patina/timer.hpp>

#include <array>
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

  // Removes and returns all timers that are due, ordered by deadline. Timers with the same deadline
  // are ordered by their numbers.
  std::vector<std::size_t> fire(Time now) {
    std::vector<std::size_t> due;
    while (!armed_.empty() && armed_.begin()->first <= now) {
      due.push_back(armed_.begin()->second);
      armed_.erase(armed_.begin());
    }
    return due;
  }

  bool has_equal_deadlines() const {
    return armed_.size() > 1 && armed_.begin()->first == std::next(armed_.begin())->first;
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

// A future that is ready once the test says so.
struct Gate {
  bool is_open = false;

  patina::Poll<void> poll(patina::Context&) const {
    if (is_open) return patina::Ready{};
    return patina::Pending{};
  }
};

// A sleep or a timeout, with the state that the contract predicts for it.
struct Sleeper {
  std::optional<patina::Sleep> sleep;
  Gate gate;
  std::optional<patina::Timeout<Gate&>> timeout;
  std::chrono::nanoseconds span{};
  std::optional<Time> deadline;  // For a duration, the first poll sets the deadline.
  bool is_armed = false;
  patina::FlagWaker latest;
  int wakes_before_poll = 0;
};

static const Reach reach("2f timers", {"add", "cancel", "fire", "let time pass", "poll a sleep",
                                       "poll a timeout", "drop a sleep or timeout"});

// Makes each call on the real queue and on the model.
class TimerCalls {
 public:
  void add(Dice& dice) {
    const std::size_t timer = ids_.size();
    auto delay = draw_span(dice);
    if (dice.one_in(8)) delay = std::chrono::nanoseconds(-1);
    step(numbered("add timer ", timer) + ", due in " + std::to_string(delay.count()) + " ns");
    reach.count("add", *this);
    const patina::Waker waker(patina::CountedPtr<LoggedWake>::make(woken_, timer));
    ids_.push_back(timers_.add(time_.now() + delay, waker));
    model_.add(time_.now() + delay, timer);
  }

  void cancel(Dice& dice) {
    reach.count("cancel", *this);
    if (ids_.empty()) {
      step("cancel a timer that was never added");
      return timers_.cancel({});
    }
    const std::size_t timer = dice.below(ids_.size());
    step(numbered("cancel timer ", timer));
    timers_.cancel(ids_[timer]);
    model_.cancel(ids_[timer].deadline, timer);
  }

  void pass_time(Dice& dice) {
    const auto passed = draw_span(dice);
    step(numbered("let ", passed.count()) + " ns pass");
    reach.count("let time pass", *this);
    time_.wait(time_.now() + passed);
  }

  void fire(Dice& dice) {
    if (!dice.one_in(4)) pass_time(dice);
    step("fire");
    reach.count("fire", *this);
    timers_.fire();
    const auto woken = std::exchange(woken_, {});
    const auto due = model_.fire(time_.now());
    REQUIRE(woken == due);
    for (std::optional<Sleeper>& sleeper : sleepers_) {
      if (!sleeper || !sleeper->is_armed || sleeper->deadline > time_.now()) continue;
      sleeper->is_armed = false;
      // The contract: "If a timer is already armed, it will now wake the latest Waker."
      check(sleeper->latest.wakes() > sleeper->wakes_before_poll, "async.latest-waker",
            "a sleep that is due wakes the Waker of its latest poll");
    }
  }

  // A sleep is "ready at that time", and "a value that is ready when the time is up still counts".
  void poll(Dice& dice) {
    const std::size_t index = dice.below(sleepers_.size());
    if (!sleepers_[index]) make_sleeper(index, dice);
    Sleeper& sleeper = *sleepers_[index];
    const bool is_new = dice.one_in(2);
    sleeper.gate.is_open = sleeper.timeout && dice.one_in(4);
    step(numbered("poll future ", index) + (is_new ? " with a new Waker" : "") +
         (sleeper.gate.is_open ? "; its value is there" : ""));
    reach.count(sleeper.sleep ? "poll a sleep" : "poll a timeout", *this);
    if (is_new) sleeper.latest = patina::FlagWaker();
    if (!sleeper.deadline) sleeper.deadline = time_.now() + sleeper.span;
    sleeper.wakes_before_poll = sleeper.latest.wakes();
    sleeper.is_armed = !is_ready(sleeper);
    check(sleeper.is_armed == (!sleeper.gate.is_open && time_.now() < sleeper.deadline),
          "a sleep or a timeout is ready at its deadline, and not before");
    if (!sleeper.is_armed) sleepers_[index].reset();
  }

  // The contract: "A Sleep cancels its timer."
  void drop(Dice& dice) {
    const std::size_t index = dice.below(sleepers_.size());
    if (!sleepers_[index]) return;
    step(numbered("drop future ", index));
    reach.count("drop a sleep or timeout", *this);
    sleepers_[index].reset();
  }

  void compare() const {
    check(timers_.next_deadline() == next_deadline(),
          "next_deadline is that of the earliest armed timer");
  }

  Kinds kinds() const {
    const std::optional<Time> next = next_deadline();
    bool is_armed = false;
    bool has_fired = false;
    for (const std::optional<Sleeper>& sleeper : sleepers_) {
      is_armed = is_armed || (sleeper && sleeper->is_armed);
      has_fired = has_fired || (sleeper && !sleeper->is_armed && sleeper->latest.wakes() > 0);
    }
    return {{"no timer", !next},
            {"the next timer is not due", next && *next > time_.now()},
            {"a timer is overdue", next && *next <= time_.now()},
            {"the next two have one deadline", model_.has_equal_deadlines()},
            {"a sleep is armed", is_armed},
            {"a sleep has fired and was not polled", has_fired}};
  }

 private:
  // Most spans are short, so that many deadlines are equal.
  static std::chrono::nanoseconds draw_span(Dice& dice) {
    const std::size_t span_max_ns = dice.one_in(3) ? std::size_t{1} << 31 : 16;
    return std::chrono::nanoseconds(dice.size(span_max_ns));
  }

  void make_sleeper(std::size_t index, Dice& dice) {
    Sleeper& sleeper = sleepers_[index].emplace();
    sleeper.span = draw_span(dice);
    const std::size_t way = dice.below(3);
    const char* const name = way == 0 ? "sleep_for" : way == 1 ? "sleep_until" : "timeout";
    step(numbered("make future ", index) + " by " + name +
         numbered("; ns: ", sleeper.span.count()));
    if (way == 0) sleeper.sleep.emplace(patina::sleep_for(sleeper.span));
    if (way == 1) sleeper.deadline = time_.now() + sleeper.span;
    if (way == 1) sleeper.sleep.emplace(patina::sleep_until(*sleeper.deadline));
    if (way == 2) sleeper.timeout.emplace(patina::timeout(sleeper.span, sleeper.gate));
    if (dice.one_in(4)) pass_time(dice);
  }

  bool is_ready(Sleeper& sleeper) {
    patina::Context context(sleeper.latest.waker(), &timers_);
    if (sleeper.sleep) return sleeper.sleep->poll(context).is_ready();
    auto polled = sleeper.timeout->poll(context);
    check(!polled || (*polled).has_value() == sleeper.gate.is_open, "async.timeout",
          "a timeout gives the value if and only if it is there");
    return polled.is_ready();
  }

  std::optional<Time> next_deadline() const {
    std::optional<Time> next = model_.next_deadline();
    for (const std::optional<Sleeper>& sleeper : sleepers_)
      if (sleeper && sleeper->is_armed && (!next || sleeper->deadline < next))
        next = sleeper->deadline;
    return next;
  }

  TimerModel model_;
  std::vector<std::size_t> woken_;
  mutable patina::VirtualTime time_;  // Its now() is not const.
  patina::TimerQueue timers_{time_};
  std::vector<patina::TimerId> ids_;
  std::array<std::optional<Sleeper>, 3> sleepers_;
};

TEST_CASE("2f.58 In any sequence of operations, fire wakes exactly the due timers", "[2f.58]") {
  using T = TimerCalls;
  check_sequences<T>({&T::add, &T::cancel, &T::fire, &T::pass_time, &T::poll, &T::drop}, 12'000,
                     Shrink::numbers);
}
