// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Histogram: how often something took how long.
//
// Interface:
//   histogram.add(passed)     one more, which took so long
//   counts()                  for each bound, how many took no longer than it and longer than the
//                             bound before; the last count is of those above all bounds
//   count(), sum()            of all
//   seconds_text(duration)    "0.00025": exact, and without an exponent
//
// An average hides the slow ones, and a list of all would grow for ever. Sixteen counters do
// neither: from them one can say that 99 of 100 requests took at most 5 ms.
// Thread rule: one thread.
#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>

namespace patina::seeing {

using Passed = std::chrono::nanoseconds;

class Histogram {
 public:
  static constexpr std::array<Passed, 15> bounds = {
      std::chrono::microseconds(100),   std::chrono::microseconds(250),
      std::chrono::microseconds(500),   std::chrono::microseconds(1000),
      std::chrono::microseconds(2500),  std::chrono::milliseconds(5),
      std::chrono::milliseconds(10),    std::chrono::milliseconds(25),
      std::chrono::milliseconds(50),    std::chrono::milliseconds(100),
      std::chrono::milliseconds(250),   std::chrono::milliseconds(500),
      std::chrono::milliseconds(1000),  std::chrono::milliseconds(2500),
      std::chrono::milliseconds(10000),
  };
  using Counts = std::array<std::uint64_t, bounds.size() + 1>;

  void add(Passed passed);

  const Counts& counts() const { return counts_; }
  std::uint64_t count() const { return count_; }
  Passed sum() const { return sum_; }

 private:
  Counts counts_{};
  std::uint64_t count_ = 0;
  Passed sum_{0};
};

std::string seconds_text(Passed passed);

}  // namespace patina::seeing
