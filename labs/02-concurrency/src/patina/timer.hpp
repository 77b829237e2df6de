// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 2f, fourth part: futures that wait for a time, and the queue that wakes them.
//
// Interface:
//   sleep_until(time), sleep_for(duration)   ready at that time; sleep_for counts from
//                                            its first poll, and for a century at most
//   timeout(duration, future)                the future's value as a Result, or TimedOut{} if it
//                                            is not ready in time
//   TimerQueue(driver)                       armed timers; an executor owns one
//     add, cancel, now                       as TimerService says
//     next_deadline()                        when will the next timer fire, if any?
//     fire()                                 wakes all timers that are due, by deadline; those of
//                                            one deadline in the order in which they were added. A
//                                            due timer that a wake cancels may still be woken
//
// Cost: amortised O(log n) for each of n timers. None keeps memory after its deadline.
// Thread rule: only the thread of the executor uses it.
// See also: tokio::time.
#pragma once

#include <patina/async/context.hpp>
#include <patina/async/driver.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/base/unexpected.hpp>
#include <patina/result.hpp>
#include <patina/rt/duration.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <type_traits>
#include <utility>

namespace patina {

class TimerQueue final : public TimerService {
 public:
  explicit TimerQueue(Driver& driver) : driver_(driver) {}

  Time now() override { return driver_.now(); }

  TimerId add(Time deadline, Waker waker) override {
    static_cast<void>(deadline);
    static_cast<void>(waker);
    not_implemented("2f", "arm a timer");
  }

  void cancel(const TimerId& id) noexcept override {
    static_cast<void>(id);
    not_implemented("2f", "disarm a timer");
  }

  // Call this again before each wait, because a new timer may be earlier than all others.
  std::optional<Time> next_deadline() const {
    not_implemented("2f", "find the earliest deadline");
  }

  void fire() {
    not_implemented("2f", "wake those whose time has come");
  }

 private:
  Driver& driver_;
  std::uint64_t last_number_ = 0;
  std::map<TimerId, Waker> timers_;  // one way to do it
};

class [[nodiscard]] Sleep {
 public:
  explicit Sleep(Time deadline) noexcept : deadline_(deadline) {}
  template <class Rep, class Period>
  explicit Sleep(std::chrono::duration<Rep, Period> duration) noexcept
      : duration_(rt::clamped(duration)) {}
  Sleep(Sleep&& other) noexcept
      : deadline_(other.deadline_),
        duration_(other.duration_),
        timers_(std::exchange(other.timers_, nullptr)),
        timer_(other.timer_) {}
  Sleep& operator=(Sleep&&) = delete;

  // A Sleep cancels its timer.
  ~Sleep() {
    if (timers_ != nullptr) not_implemented("2f", "disarm the timer");
  }

  // Arms a timer if the time has not come. If a timer is already armed, it will now wake the latest
  // Waker.
  Poll<void> poll(Context& context) {
    static_cast<void>(context);
    not_implemented("2f", "arm a timer, unless the time has come");
  }

 private:

  std::optional<Time> deadline_;
  rt::clock::duration duration_{};  // can be added to a time without overflow
  TimerService* timers_ = nullptr;  // where timer_ is armed; null: nowhere
  TimerId timer_;
};

inline Sleep sleep_until(Time time) noexcept { return Sleep(time); }
template <class Rep, class Period>
Sleep sleep_for(std::chrono::duration<Rep, Period> duration) noexcept {
  return Sleep(duration);
}

struct TimedOut {
  bool operator==(const TimedOut&) const = default;
};

// F is a reference if the future is a variable of the caller, who can then go on waiting for it.
template <Future F>
class [[nodiscard]] Timeout {
 public:
  using Value = Result<OutputOf<F>, TimedOut>;

  Timeout(Sleep sleep, F&& future) : future_(std::forward<F>(future)), sleep_(std::move(sleep)) {}

  // A value that is ready when the time is up still counts.
  Poll<Value> poll(Context& context) {
    static_cast<void>(context);
    not_implemented("2f", "ask the future, then the clock");
  }

 private:
  static Value in_time(Poll<OutputOf<F>> value) {
    if constexpr (std::is_void_v<OutputOf<F>>)
      return Value();
    else
      return Value(std::move(value).take());
  }

  F future_;
  Sleep sleep_;
};

template <class Rep, class Period, class F>
  requires Future<F>
Timeout<F> timeout(std::chrono::duration<Rep, Period> duration, F&& future) {
  return Timeout<F>(sleep_for(duration), std::forward<F>(future));
}

}  // namespace patina
