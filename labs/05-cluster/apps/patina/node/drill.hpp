// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Drill: makes a node slow on purpose, so that somebody can find out which one it is, and why (5g).
//
// Interface:
//   Drill::names                 "disk", and then the functions that can make a node slow
//   run_drill(cause)             a task that works in that function most of the time, for ever
//   DelayedOffload(offload, delay)     an Offload whose work takes longer: a slow disk
//   patina node --drill CAUSE    the place of a cause in the names, from 1; 0: no drill
//
// The functions call nothing, so that the flame graph shows themselves.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/offload.hpp>
#include <patina/task.hpp>

#include <array>
#include <chrono>
#include <functional>
#include <string_view>
#include <thread>
#include <utility>

namespace patina::app {

struct Drill {
  static constexpr std::array<std::string_view, 5> names = {
      "disk", "count_every_bit", "sum_old_values", "search_next_prime", "mix_all_bytes"};
  static constexpr std::size_t none = 0, disk = 1;
};

Task<void> run_drill(std::size_t cause);

class DelayedOffload final : public Offload {
 public:
  DelayedOffload(Offload& worker, std::chrono::milliseconds delay)
      : worker_(worker), delay_(delay) {}

  void start(std::function<void()> work, std::function<void()> then) override {
    if (delay_.count() == 0) return worker_.start(std::move(work), std::move(then));
    worker_.start(
        [delay = delay_, work = std::move(work)] {
          std::this_thread::sleep_for(delay);
          work();
        },
        std::move(then));
  }

 private:
  Offload& worker_;
  std::chrono::milliseconds delay_;
};

}  // namespace patina::app
