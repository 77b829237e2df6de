// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads UTF-8, for the course's programs that print keys, values and other bytes of any kind.
//
// Interface:
//   first_character(bytes)   the character that the bytes begin with. Its size is 0 if the bytes
//                            are empty, or do not begin with valid UTF-8
//   character_count(text)    how many characters the text has. A terminal shows most in one column
//
// Thread rule: pure.
#pragma once

#include <cstddef>
#include <string_view>

namespace patina::utf8 {

struct Character {
  char32_t code = 0;
  std::size_t size = 0;  // in bytes
};

constexpr bool is_continuation(char byte) {
  return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U;
}

constexpr Character first_character(std::string_view bytes) {
  if (bytes.empty()) return {};
  const auto first = static_cast<unsigned char>(bytes[0]);
  if (first < 0x80) return {first, 1};
  const std::size_t size = first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4;
  if (first < 0xC2 || first > 0xF4 || bytes.size() < size) return {};
  char32_t code = first & (0x7FU >> size);
  for (const char byte : bytes.substr(1, size - 1)) {
    if (!is_continuation(byte)) return {};
    code = (code << 6U) | (static_cast<unsigned char>(byte) & 0x3FU);
  }
  const bool is_overlong = (size == 3 && code < 0x800) || (size == 4 && code < 0x10000);
  const bool is_surrogate = code >= 0xD800 && code < 0xE000;
  if (is_overlong || is_surrogate || code > 0x10FFFF) return {};
  return {code, size};
}

constexpr std::size_t character_count(std::string_view text) {
  std::size_t count = 0;
  for (const char byte : text) count += is_continuation(byte) ? 0U : 1U;
  return count;
}

}  // namespace patina::utf8
