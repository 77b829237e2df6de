// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/lexemes.hpp>

#include <algorithm>
#include <cctype>
#include <string_view>

namespace grader {
namespace {

bool is_blank_byte(char c) { return std::isspace(static_cast<unsigned char>(c)) != 0; }

std::size_t end_behind(const std::string& text, std::size_t from, const std::string& closing) {
  const std::size_t found = text.find(closing, from);
  return found == std::string::npos ? text.size() : found + closing.size();
}

// At `closing` or at the end of the line, whichever comes first and follows no backslash.
std::size_t end_on_line(const std::string& text, std::size_t at, std::string_view closing) {
  while (at < text.size() && text[at] != '\n' && text.compare(at, closing.size(), closing) != 0)
    at += text[at] == '\\' ? 2U : 1U;
  return std::min(at, text.size());
}

std::size_t end_of_lexeme(const std::string& text, std::size_t at) {
  const std::string_view rest = std::string_view(text).substr(at);
  if (rest.starts_with("//")) return std::min(text.find('\n', at), text.size());
  if (rest.starts_with("/*")) return end_behind(text, at + 2, "*/");
  if (rest.starts_with("::")) return at + 2;
  if (rest[0] == '#') return end_on_line(text, at, "//");
  if (rest.starts_with("R\"")) {
    const std::string delimiter(rest.substr(2, rest.find('(') - 2));
    return end_behind(text, at, ")" + delimiter + "\"");
  }
  if (rest[0] == '"' || rest[0] == '\'') {
    const std::size_t end = end_on_line(text, at + 1, rest.substr(0, 1));
    return end < text.size() && text[end] == rest[0] ? end + 1 : end;
  }
  const bool is_number = std::isdigit(static_cast<unsigned char>(rest[0])) != 0;
  std::size_t end = at;
  while (end < text.size() && (is_identifier_byte(text[end]) || (is_number && text[end] == '\'')))
    ++end;
  return std::max(end, at + 1);
}

}  // namespace

bool is_identifier_byte(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_';
}

std::vector<Lexeme> lexemes_of(const std::string& text) {
  std::vector<Lexeme> lexemes;
  std::size_t line = 0;
  std::size_t line_begin = 0;
  bool begins_line = true;
  for (std::size_t at = 0; at < text.size();) {
    const bool is_blank = is_blank_byte(text[at]);
    const std::size_t end = is_blank ? at + 1 : end_of_lexeme(text, at);
    std::string word = text.substr(at, end - at);
    if (word[0] == '#') std::erase_if(word, is_blank_byte);
    if (!is_blank && !word.starts_with("/*"))
      lexemes.push_back({word, line, at - line_begin, begins_line, at});
    begins_line = is_blank && (begins_line || text[at] == '\n');
    for (; at < end; ++at) {
      if (text[at] != '\n') continue;
      ++line;
      line_begin = at + 1;
    }
  }
  return lexemes;
}

}  // namespace grader
