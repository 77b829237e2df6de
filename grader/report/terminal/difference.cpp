// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/report/terminal/difference.hpp>

#include <grader/report/terminal/layout.hpp>

#include <algorithm>
#include <string_view>

namespace grader {
namespace {

constexpr std::size_t long_value_bytes_min = 48;
constexpr std::size_t shared_bytes_min = 8;
constexpr std::size_t word_bytes_max = 12;
constexpr std::size_t context_bytes = 14;
constexpr std::size_t marked_columns_max = 28;

bool is_inside_character(std::string_view text, std::size_t at) {
  return at < text.size() && (static_cast<unsigned char>(text[at]) & 0xC0U) == 0x80U;
}

std::size_t character_start(std::string_view text, std::size_t at) {
  while (at > 0 && is_inside_character(text, at)) --at;
  return at;
}

// Returns the length of the common prefix. If the prefix ends inside a short word, it is cut back
// to the start of that word.
std::size_t shared_head(std::string_view left, std::string_view right) {
  const auto size = static_cast<std::size_t>(std::ranges::mismatch(left, right).in1 - left.begin());
  const std::size_t blank = left.substr(0, size).find_last_of(" \n");
  const std::size_t word = blank == std::string_view::npos ? 0 : blank + 1;
  return size - word <= word_bytes_max ? word : character_start(left, size);
}

// Returns the length of the common suffix. If the suffix begins inside a short word, it is cut to
// begin after that word.
std::size_t shared_tail(std::string_view left, std::string_view right) {
  const auto first = std::mismatch(left.rbegin(), left.rend(), right.rbegin(), right.rend()).first;
  auto start = static_cast<std::size_t>(left.rend() - first);
  const std::size_t size = left.size() - start;
  if (size == std::min(left.size(), right.size())) return size;  // a pure insertion or deletion
  const std::size_t word_end = std::min(left.find_first_of(" \n", start), left.size());
  if (word_end - start <= word_bytes_max) start = word_end;
  while (is_inside_character(left, start)) ++start;
  return left.size() - start;
}

std::string marked_excerpt(std::string value, std::size_t head, std::size_t tail) {
  std::ranges::replace(value, '\n', ' ');
  const std::size_t end = value.size() - tail;
  const std::size_t first = character_start(value, head - std::min(head, context_bytes));
  const std::size_t last = character_start(value, end + std::min(tail, context_bytes));
  return (first > 0 ? "..." : "") + value.substr(first, head - first) + ">>" +
         shorten(value.substr(head, end - head), marked_columns_max) + "<<" +
         value.substr(end, last - end) + (last < value.size() ? "..." : "");
}

}  // namespace

std::optional<MarkedDifference> difference_of(const std::string& expected,
                                              const std::string& actual) {
  if (std::max(expected.size(), actual.size()) < long_value_bytes_min || expected == actual)
    return std::nullopt;
  const std::size_t head = shared_head(expected, actual);
  const std::size_t tail =
      shared_tail(std::string_view(expected).substr(head), std::string_view(actual).substr(head));
  if (head + tail < shared_bytes_min) return std::nullopt;
  return MarkedDifference{marked_excerpt(expected, head, tail), marked_excerpt(actual, head, tail)};
}

}  // namespace grader
