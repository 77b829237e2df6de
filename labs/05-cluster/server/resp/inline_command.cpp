// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/inline_command.hpp>

#include <algorithm>
#include <charconv>

namespace patina::resp {
namespace {

constexpr std::string_view inline_spaces = " \t\r\n\v\f";

// Consumes the escape sequence after a backslash. REQUIRES: `rest` is not empty.
char take_escape(std::string_view& rest) {
  unsigned byte = 0;
  if (rest.size() >= 3 && rest.front() == 'x' &&
      std::from_chars(rest.data() + 1, rest.data() + 3, byte, 16).ptr == rest.data() + 3) {
    rest.remove_prefix(3);
    return static_cast<char>(byte);
  }
  const char letter = rest.front();
  rest.remove_prefix(1);
  const std::size_t known = std::string_view("nrtba").find(letter);
  return known == std::string_view::npos ? letter : std::string_view("\n\r\t\b\a")[known];
}

// Consumes a quoted string with both of its quotes, and appends its content to `word`. Returns true
// iff the quote is closed, and a space or the end of the line follows.
bool take_quoted(std::string_view& rest, std::string& word) {
  const char quote = rest.front();
  rest.remove_prefix(1);
  while (!rest.empty()) {
    const char byte = rest.front();
    rest.remove_prefix(1);
    if (byte == quote)
      return rest.empty() || inline_spaces.find(rest.front()) != std::string_view::npos;
    const bool escapes = byte == '\\' && !rest.empty() && (quote == '"' || rest.front() == quote);
    word += escapes ? take_escape(rest) : byte;
  }
  return false;
}

}  // namespace

std::optional<Words> split_inline(std::string_view line) {
  Words words;
  for (;;) {
    line.remove_prefix(std::min(line.find_first_not_of(inline_spaces), line.size()));
    if (line.empty()) return words;
    std::string& word = words.emplace_back(line.substr(0, line.find_first_of(" \t\r\n\"'")));
    line.remove_prefix(word.size());
    const bool has_quote = line.starts_with('"') || line.starts_with('\'');
    if (has_quote && !take_quoted(line, word)) return std::nullopt;
  }
}

}  // namespace patina::resp
