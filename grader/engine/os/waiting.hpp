// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How long judged processes were ready to run, while a busy machine ran others. Limits on time
// leave it out: nobody loses points because other work needs the processors.
//
// Interface:
//   note(now_ms, use)   what measure() says now; the first call is about the time since 0
//   ms()                all that they waited so far
//
// Invariant: a process that runs or sleeps does not wait. The CPU clock has coarse ticks, so that
// one sample may count too much; the next ones take it back.
// Thread rule: one thread.
#pragma once

#include <grader/engine/os/process_tree.hpp>

#include <algorithm>
#include <cstdint>

namespace grader::os {

class Waiting {
 public:
  void note(std::int64_t now_ms, const TreeUse& use) {
    const std::int64_t passed = now_ms - now_ms_;
    const std::int64_t used = std::max<std::int64_t>(0, use.cpu_ms - cpu_ms_);
    if (use.is_runnable) waited_ms_ = std::max<std::int64_t>(0, waited_ms_ + passed - used);
    now_ms_ = now_ms;
    cpu_ms_ = use.cpu_ms;
  }
  std::int64_t ms() const { return waited_ms_; }

 private:
  std::int64_t now_ms_ = 0;
  std::int64_t cpu_ms_ = 0;
  std::int64_t waited_ms_ = 0;
};

// The time in which the grader was watching. A long gap between two samples was a pause: Ctrl-Z,
// or a frozen container or machine.
class WatchedTime {
 public:
  void advance_to(std::int64_t now_ms) {
    watched_ms_ += std::min(now_ms - now_ms_, gap_ms_max);
    was_paused_ = was_paused_ || now_ms - now_ms_ >= pause_ms_min;
    now_ms_ = now_ms;
  }
  std::int64_t ms() const { return watched_ms_; }
  bool was_paused() const { return was_paused_; }

 private:
  static constexpr std::int64_t gap_ms_max = 200;
  static constexpr std::int64_t pause_ms_min = 1000;
  std::int64_t now_ms_ = 0;
  std::int64_t watched_ms_ = 0;
  bool was_paused_ = false;
};

}  // namespace grader::os
