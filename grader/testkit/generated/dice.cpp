// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/sequences.hpp>

#include <algorithm>
#include <bit>

namespace testkit {

// This is the SplitMix64 generator. The standard library's distributions are not used, because the
// same seed gives different numbers in different versions of that library.
std::uint64_t Dice::random_bits() {
  std::uint64_t bits = state_ += 0x9e3779b97f4a7c15;
  bits = (bits ^ (bits >> 30)) * 0xbf58476d1ce4e5b9;
  bits = (bits ^ (bits >> 27)) * 0x94d049bb133111eb;
  return bits ^ (bits >> 31);
}

// Returns a number below `bound`, and favours 0 and bound - 1. Other results are computed as a
// random fraction of `bound`, and not with `% bound`. So when shrinking makes a list shorter, the
// same seed still picks an item at about the same place in the list.
std::size_t Dice::random_below(std::size_t bound) {
  const std::uint64_t bits = random_bits();
  if (bits % 8 == 0) return 0;
  if (bits % 8 == 1) return bound - 1;
  return (bits >> 32) * bound >> 32;
}

std::uint64_t Dice::roll(std::uint64_t random, std::uint64_t max) {
  if (rolls_ == nullptr) return random;
  const std::size_t index = drawn_++;
  rolls_->drawn = drawn_;
  if (index >= rolls_->values.size()) return random;
  std::uint64_t& value = rolls_->values[index];
  value = index < rolls_->given ? std::min(value, max) : random;
  return value;
}

std::uint64_t Dice::next() { return roll(random_bits(), UINT64_MAX); }

bool Dice::one_in(std::size_t count) {
  const bool is_hit = random_bits() % count == 0;
  return count == 1 || roll(is_hit ? 1 : 0, 1) == 1;
}

std::size_t Dice::below(std::size_t bound) { return roll(random_below(bound), bound - 1); }

std::size_t Dice::size(std::size_t max) {
  const std::size_t power = std::size_t{1} << random_below(std::bit_width(max) + 1);
  const bool is_near_power = random_bits() % 2 == 0;
  const std::size_t random = is_near_power ? power + random_below(3) - 1 : random_below(power + 1);
  return roll(std::min(max, random), max);
}

}  // namespace testkit
