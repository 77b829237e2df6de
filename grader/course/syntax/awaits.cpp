// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/syntax/awaits.hpp>
#include <grader/course/syntax/lexer.hpp>

#include <algorithm>
#include <string_view>

namespace grader {

namespace {

// Returns the text with comments and the contents of literals replaced by spaces.
std::string bare(const std::string& text) {
  std::string code;
  Lexer lexer(text);
  while (const Token token = lexer.next()) {
    const bool is_kept = token.kind == TokenKind::word || token.kind == TokenKind::sign;
    for (const char c : token.text) code += is_kept || c == '\n' ? c : ' ';
    if (token.is_code()) code[token.offset] = token.text[0];
  }
  return code;
}

std::size_t matching_brace(std::string_view text, std::size_t open) {
  std::size_t depth = 0;
  for (std::size_t i = open; i < text.size(); ++i) {
    if (text[i] == '{') ++depth;
    if (text[i] == '}' && --depth == 0) return i;
  }
  return text.size();
}

// Do the innermost braces around offset `at` belong to an initializer? Braces that contain a
// semicolon are taken for a block.
bool is_in_initializer(std::string_view text, std::size_t at) {
  std::size_t open = at;
  for (int depth = 0; depth >= 0;) {
    if (open == 0 || text[--open] == ';') return false;
    if (text[open] == '}') ++depth;
    if (text[open] == '{') --depth;
  }
  return matching_brace(text.substr(0, text.find(';', at)), open) < text.find(';', at);
}

}  // namespace

std::vector<unsigned> awaits_in_braces(const std::string& text) {
  constexpr std::string_view word = "co_await";
  if (text.find(word) == std::string::npos) return {};
  const std::string code = bare(text);
  const auto line_of = [&](std::size_t at) {
    const auto newlines = std::ranges::count(std::string_view(code).substr(0, at), '\n');
    return static_cast<unsigned>(newlines) + 1;
  };
  std::vector<unsigned> lines;
  for (std::size_t at = 0; (at = code.find(word, at)) != std::string::npos; ++at) {
    const std::size_t end = at + word.size();
    if (is_identifier_byte(code[end]) || code.compare(end, 2, "()") == 0) continue;
    if (is_in_initializer(code, at)) lines.push_back(line_of(at));
  }
  return lines;
}

}  // namespace grader
