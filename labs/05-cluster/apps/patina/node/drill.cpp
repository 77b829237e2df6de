// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "drill.hpp"

#include <patina/timer.hpp>

#include <cstddef>
#include <cstdint>

namespace patina::app {

// Each takes some milliseconds. They are not static, so that they keep their names.
[[gnu::noinline]] std::uint64_t count_every_bit(std::uint64_t number) {
  std::uint64_t bits = 0;
  for (int i = 0; i < 200'000; ++i, number += 0x9e3779b97f4a7c15u)
    for (std::uint64_t rest = number; rest != 0; rest &= rest - 1) ++bits;
  return bits;
}

[[gnu::noinline]] std::uint64_t sum_old_values(std::uint64_t number) {
  std::uint64_t sum = 0;
  for (int i = 0; i < 5'000'000; ++i) sum += (number = number * 6364136223846793005u + 1) >> 33;
  return sum;
}

[[gnu::noinline]] std::uint64_t search_next_prime(std::uint64_t number) {
  for (std::uint64_t candidate = 400'000'000'001 + number % 1000 * 2;; candidate += 2) {
    std::uint64_t divisor = 3;
    while (divisor * divisor <= candidate && candidate % divisor != 0) divisor += 2;
    if (divisor * divisor > candidate) return candidate;
  }
}

[[gnu::noinline]] std::uint64_t mix_all_bytes(std::uint64_t number) {
  for (int i = 0; i < 5'000'000; ++i) {
    number ^= number >> 31;
    number *= 0xbf58476d1ce4e5b9u;
  }
  return number;
}

Task<void> run_drill(std::size_t cause) {
  using Burn = std::uint64_t (*)(std::uint64_t);
  static constexpr Burn burns[] = {count_every_bit, sum_old_values, search_next_prime,
                                   mix_all_bytes};
  static_assert(std::size(burns) + 1 == Drill::names.size());
  if (cause <= Drill::disk || cause > Drill::names.size()) co_return;
  volatile std::uint64_t number = 7;  // otherwise nobody needs the result
  // Each stretch is so long that it shows on a machine that has other work, too.
  for (;;) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(300);
    while (std::chrono::steady_clock::now() < end) number = burns[cause - 2](number);
    co_await sleep_for(std::chrono::milliseconds(5));
  }
}

}  // namespace patina::app
