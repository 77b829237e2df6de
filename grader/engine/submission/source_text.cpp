// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/encoding.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/syntax/lexer.hpp>
#include <grader/engine/submission/source_text.hpp>

#include <algorithm>

namespace grader {

std::string as_source(std::string_view bytes) {
  std::string saved(without_utf8_mark(to_utf8(bytes).value_or(std::string(bytes))));
  while (saved.ends_with('\0') || saved.ends_with('\x1a')) saved.pop_back();
  std::string text;
  for (std::size_t i = 0; i < saved.size(); ++i) {
    if (saved[i] != '\r')
      text += saved[i];
    else if (i + 1 == saved.size() || saved[i + 1] != '\n')
      text += '\n';
  }
  return text;
}

std::string checksum_of_code(std::string_view bytes) {
  const std::string source = unspliced(as_source(bytes));
  Sha256 hash;
  Lexer lexer(source);
  while (const Token token = lexer.next())
    if (token.is_code()) hash.add(token.text);
  return hash.hex();
}

bool is_same_code(std::string_view one, std::string_view other) {
  const auto without_blanks = [](std::string_view text) {
    std::string rest(text);
    std::erase_if(rest, [](char c) { return c == ' ' || c == '\t' || c == '\n'; });
    return rest;
  };
  return one == other || without_blanks(one) == without_blanks(other);
}

}  // namespace grader
