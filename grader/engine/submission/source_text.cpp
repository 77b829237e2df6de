// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sha256.hpp>
#include <grader/course/syntax/lexer.hpp>
#include <grader/engine/submission/encoding.hpp>
#include <grader/engine/submission/source_text.hpp>

#include <algorithm>

namespace grader {
namespace {

// Detects UTF-16 by a byte order mark, or by the zero bytes of the first two characters. Returns
// the encoding's name, or null if the text is not UTF-16.
const char* utf16_of(std::string_view bytes) {
  if (bytes.size() < 4) return nullptr;
  if (bytes.starts_with("\xff\xfe") || (bytes[1] == 0 && bytes[3] == 0)) return "UTF-16LE";
  if (bytes.starts_with("\xfe\xff") || (bytes[0] == 0 && bytes[2] == 0)) return "UTF-16BE";
  return nullptr;
}

}  // namespace

std::string as_source(std::string_view bytes) {
  static constexpr std::string_view mark = "\xef\xbb\xbf";
  const char* const encoding = utf16_of(bytes);
  std::string saved(bytes);
  if (encoding != nullptr)
    saved = to_utf8(saved.substr(0, saved.size() / 2 * 2), encoding).value_or(saved);
  while (saved.starts_with(mark)) saved.erase(0, mark.size());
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
