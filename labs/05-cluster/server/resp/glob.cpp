// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/glob.hpp>

#include <cstddef>

namespace patina::resp {
namespace {

// The result of matching one element of a pattern against one byte: the element's length, and
// whether it matches.
struct OneByte {
  std::size_t size;
  bool is_match;
};

OneByte match_set(std::string_view pattern, char byte) {
  std::size_t at = 1;
  const bool is_other = at < pattern.size() && pattern[at] == '^';
  if (is_other) ++at;
  bool is_in = false;
  for (; at < pattern.size() && pattern[at] != ']'; ++at) {
    const bool is_escaped = pattern[at] == '\\' && at + 1 < pattern.size();
    if (is_escaped) ++at;
    const auto low = static_cast<unsigned char>(pattern[at]);
    auto high = low;
    if (!is_escaped && at + 2 < pattern.size() && pattern[at + 1] == '-') {
      high = static_cast<unsigned char>(pattern[at + 2]);
      at += 2;
    }
    const auto given = static_cast<unsigned char>(byte);
    is_in = is_in || (low <= given && given <= high) || (high <= given && given <= low);
  }
  return {at < pattern.size() ? at + 1 : at, is_in != is_other};
}

OneByte match_one(std::string_view pattern, char byte) {
  if (pattern.front() == '?') return {1, true};
  if (pattern.front() == '[') return match_set(pattern, byte);
  if (pattern.front() == '\\' && pattern.size() > 1) return {2, pattern[1] == byte};
  return {1, pattern.front() == byte};
}

}  // namespace

bool matches(std::string_view pattern, std::string_view text) {
  std::size_t p = 0, t = 0, star = std::string_view::npos, taken = 0;
  while (t < text.size()) {
    if (p < pattern.size() && pattern[p] == '*') {
      star = p++;
      taken = t;
      continue;
    }
    const OneByte one =
        p < pattern.size() ? match_one(pattern.substr(p), text[t]) : OneByte{0, false};
    if (one.is_match) {
      p += one.size;
      ++t;
    } else if (star != std::string_view::npos) {
      p = star + 1;
      t = ++taken;
    } else {
      return false;
    }
  }
  while (p < pattern.size() && pattern[p] == '*') ++p;
  return p == pattern.size();
}

}  // namespace patina::resp
