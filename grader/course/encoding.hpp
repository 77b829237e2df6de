// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Turns bytes into text, and reads UTF-8. No encoding is ever guessed (docs/decisions/0096).
//
// Interface:
//   to_utf8(bytes, encoding)   the text, without a byte order mark. The bytes are in the encoding
//                              that their mark names, otherwise in `encoding`, by default UTF-8.
//                              Returns nullopt if they are invalid, or if iconv lacks the encoding
//   without_utf8_mark(bytes)   for source code, which the grader passes on as bytes
//   is_valid_utf8(bytes)
//   character_count(text)
//   next_character(text, at)   the character at `at`, which is moved past it. Each invalid byte is
//                              returned as U+FFFD. REQUIRES: at < text.size()
//
// Thread rule: pure.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace grader {

// The byte order mark (BOM), by which Excel and browsers recognise UTF-8.
inline constexpr std::string_view utf8_mark = "\xEF\xBB\xBF";
inline constexpr std::string_view utf8_replacement = "\xEF\xBF\xBD";  // U+FFFD

std::optional<std::string> to_utf8(std::string_view bytes, std::string encoding = "");
std::string_view without_utf8_mark(std::string_view bytes);
bool is_valid_utf8(std::string_view bytes);
std::size_t character_count(std::string_view text);
char32_t next_character(std::string_view text, std::size_t& position);

inline bool is_continuation_byte(char byte) {
  return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U;
}

}  // namespace grader
