// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/syntax/awaits.hpp>
#include <grader/course/syntax/lexer.hpp>

#include <algorithm>
#include <cctype>
#include <string_view>

namespace grader {

namespace {

bool is_space(char c) { return std::isspace(static_cast<unsigned char>(c)) != 0; }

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

// Does this brace open the body of a lambda? It does if it follows the lambda's captures,
// parameters, `mutable` or trailing return type.
bool is_body(std::string_view text, std::size_t brace) {
  std::size_t at = brace;
  while (at > 0 && is_space(text[at - 1])) --at;
  const std::string_view before = text.substr(0, at);
  if (before.ends_with(")") || before.ends_with("]") || before.ends_with("mutable")) return true;
  const std::size_t end = before.find_last_of(")];");
  const std::size_t arrow = before.rfind("->");
  return arrow != std::string_view::npos && end != std::string_view::npos && arrow > end &&
         before.substr(end + 1, arrow - end - 1).find_first_not_of(" \n") == std::string_view::npos;
}

// Searches the expression after a co_await, from offset `from`, for a temporary that GCC 12 may
// destroy twice. Returns the temporary's offset, or npos.
std::size_t find_temporary(std::string_view text, std::size_t from) {
  int depth = 0;
  for (std::size_t i = from; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '{') {
      const std::size_t end = matching_brace(text, i);
      const std::string_view inside = text.substr(i + 1, end - i - 1);
      const bool is_empty = std::all_of(inside.begin(), inside.end(), is_space);
      if (!is_body(text, i) && !is_empty) return i;
      i = end;
    } else if (c == '[' &&
               text.substr(i, text.find(']', i) - i).find("std::move") != std::string_view::npos) {
      return i;
    } else if (c == '(') {
      ++depth;
    } else if ((c == ')' && --depth < 0) || (c == ';' && depth == 0)) {
      break;
    }
  }
  return std::string_view::npos;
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

std::vector<AwaitTrap> await_traps(const std::string& text) {
  constexpr std::string_view word = "co_await";
  if (text.find(word) == std::string::npos) return {};
  const std::string code = bare(text);
  const auto line_of = [&](std::size_t at) {
    const auto newlines = std::ranges::count(std::string_view(code).substr(0, at), '\n');
    return static_cast<unsigned>(newlines) + 1;
  };
  std::vector<AwaitTrap> traps;
  for (std::size_t at = 0; (at = code.find(word, at)) != std::string::npos; ++at) {
    const std::size_t end = at + word.size();
    if (is_identifier_byte(code[end]) || code.compare(end, 2, "()") == 0) continue;
    if (is_in_initializer(code, at))
      traps.push_back({AwaitTrap::Kind::in_braces, line_of(at)});
    else if (const std::size_t found = find_temporary(code, end); found != std::string::npos)
      traps.push_back({AwaitTrap::Kind::temporary, line_of(found)});
  }
  return traps;
}

}  // namespace grader
