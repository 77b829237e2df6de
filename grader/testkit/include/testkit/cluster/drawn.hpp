// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws random numbers and keys for the generated tests of lab 05.
// Thread rule: one thread for each Dice.
#pragma once

#include <testkit/cluster/print.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <array>

namespace testkit {

// Returns a positive number that is either small or close to the limit of an integer type.
inline std::uint64_t draw_number(Dice& dice) {
  const int bits = std::array{2, 8, 16, 31, 32, 53, 63, 2}[dice.below(8)];
  return (std::uint64_t{1} << bits) - dice.below(4);
}

// Maps each n to a different id. Some ids share their lower 32 bits, which exposes truncation.
inline std::uint64_t wide_id(std::uint64_t n) { return 1 + n / 2 + (n % 2 << 32); }

// The ids for one random case: ids[n] is wide_id(n). When a failing case is shrunk, the ids become
// the simpler 1, 2, 3, ... if the case still fails with those.
class DrawnIds {
 public:
  explicit DrawnIds(Dice& dice) : is_wide_(dice.next() != 0) {}
  std::uint64_t operator[](std::uint64_t n) const { return is_wide_ ? wide_id(n) : n + 1; }

 private:
  bool is_wide_;
};

// Draws a key. The keys contain unusual bytes, share long prefixes, and are often prefixes of each
// other.
inline std::string draw_key(Dice& dice) {
  std::string key(std::array{0U, 7U, 32U, 300U, 4100U, 0U}[dice.below(6)], 'k');
  for (std::size_t left = dice.below(5); left > 0; --left) key += "\0 Kk\x80\xff"[dice.below(6)];
  return key;
}

// Formats a key for the text of a step. "k{300}\255" means 300 times 'k', and then the byte 255.
inline std::string show_key(const std::string& key) {
  const std::size_t run = std::min(key.find_first_not_of('k'), key.size());
  std::string text = run == 0 ? "" : numbered("k{", run) + "}";
  for (const char byte : key.substr(run)) text += numbered("\\", static_cast<std::uint8_t>(byte));
  return '"' + text + '"';
}

inline std::string show_region(patina::cluster::Region region) {
  region.keys.begin = show_key(region.keys.begin);
  if (region.keys.end) region.keys.end = show_key(*region.keys.end);
  return Catch::StringMaker<patina::cluster::Region>::convert(region);
}

}  // namespace testkit
