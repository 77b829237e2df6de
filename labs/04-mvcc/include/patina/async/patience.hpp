// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// mvcc::Patience: pauses between tries, each twice as long as the one before, and an end to them.
//
//   Patience patience(10s);
//   while (!try_it())
//     if (!co_await patience.pause()) return gave_up;
//
// Interface:
//   Patience(limit)              the time that may pass from the first pause on
//   co_await patience.pause()    sleeps, then true; false at once when the time is over
//   co_await patience.pause(at_most)     the same, but sleeps no longer than that
//   co_await patience.jittered_pause(seed)   the same, and the seed draws `at_most`
//   co_await insist(patience, question)  calls question(), which gives a Task of a Result, until
//                                there is a value, an error that `is_final`, or no time left; gives
//                                the last Result
//   co_await time_now()          what time it is for whoever polls
//
// The pauses are 1, 2, 4 and so on up to 256 ms. They grow so that many clients which wait for one
// thing do not keep it busy with questions.
// Thread rule: one task.
#pragma once

#include <patina/async/context.hpp>
#include <patina/task.hpp>
#include <patina/timer.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <type_traits>

namespace patina {

class [[nodiscard]] TimeNow {
 public:
  Poll<Time> poll(Context& context) { return context.timers().now(); }
};
inline TimeNow time_now() noexcept { return {}; }

namespace mvcc {

class Patience {
 public:
  using Milliseconds = std::chrono::milliseconds;
  static constexpr Milliseconds pause_min{1};
  static constexpr Milliseconds pause_max{256};

  explicit Patience(Milliseconds limit) : limit_(limit) {}

  Task<bool> pause(Milliseconds at_most = pause_max);
  Task<bool> jittered_pause(std::uint64_t seed);

 private:
  Milliseconds limit_;
  Milliseconds next_ = pause_min;
  std::optional<Time> end_;  // none before the first pause
};

}  // namespace mvcc

// An error that no later try will change says so.
template <class E>
bool is_final(const E& error) {
  if constexpr (requires { error.is_final; })
    return error.is_final;
  else
    return false;
}

// REQUIRES: `patience`, and what `question` refers to, outlive the task.
template <class Question>
std::invoke_result_t<Question&> insist(mvcc::Patience& patience, Question question) {
  for (;;) {
    auto answer = co_await question();
    if (answer.has_value() || is_final(answer.error())) co_return answer;
    const bool is_patient = co_await patience.pause();
    if (!is_patient) co_return answer;
  }
}

}  // namespace patina
