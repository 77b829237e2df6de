// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/encoding.hpp>

#include <iconv.h>

#include <algorithm>
#include <array>
#include <cstdint>

namespace grader {
namespace {

struct ByteOrderMark {
  std::string_view bytes;
  const char* encoding;
};

// UTF-32 comes first, because its little-endian mark begins with that of UTF-16.
constexpr std::array<ByteOrderMark, 5> byte_order_marks = {{{{"\xFF\xFE\0\0", 4}, "UTF-32LE"},
                                                            {{"\0\0\xFE\xFF", 4}, "UTF-32BE"},
                                                            {"\xFF\xFE", "UTF-16LE"},
                                                            {"\xFE\xFF", "UTF-16BE"},
                                                            {utf8_mark, ""}}};

// How many bytes the character that begins with `first` takes; 0 if no character begins so.
std::size_t utf8_length_of(unsigned char first) {
  if (first < 0x80) return 1;
  if (first >= 0xC2 && first <= 0xDF) return 2;
  if (first >= 0xE0 && first <= 0xEF) return 3;
  if (first >= 0xF0 && first <= 0xF4) return 4;
  return 0;
}

// Is `code`, decoded from `length` bytes, a character: not overlong, no surrogate, and in range?
bool is_character(char32_t code, std::size_t length) {
  if (length == 3) return code >= 0x800 && (code < 0xD800 || code > 0xDFFF);
  if (length == 4) return code >= 0x10000 && code <= 0x10FFFF;
  return true;
}

}  // namespace

std::optional<std::string> to_utf8(std::string_view bytes, std::string encoding) {
  for (const ByteOrderMark& mark : byte_order_marks) {
    if (!bytes.starts_with(mark.bytes)) continue;
    bytes.remove_prefix(mark.bytes.size());
    encoding = mark.encoding;
    break;
  }
  std::string input(bytes);
  if (encoding.empty()) return is_valid_utf8(input) ? std::optional(input) : std::nullopt;
  iconv_t converter = ::iconv_open("UTF-8", encoding.c_str());
  if (reinterpret_cast<std::intptr_t>(converter) == -1) return std::nullopt;
  std::string text(4 * input.size(), '\0');
  char* source = input.data();
  char* target = text.data();
  std::size_t unread = input.size();
  std::size_t room = text.size();
  ::iconv(converter, &source, &unread, &target, &room);
  // Flush: iconv may hold back a letter in case a combining accent follows.
  ::iconv(converter, nullptr, nullptr, &target, &room);
  ::iconv_close(converter);
  if (unread > 0) return std::nullopt;
  text.resize(text.size() - room);
  return text;
}

std::string_view without_utf8_mark(std::string_view bytes) {
  while (bytes.starts_with(utf8_mark)) bytes.remove_prefix(utf8_mark.size());
  return bytes;
}

char32_t next_character(std::string_view text, std::size_t& position) {
  constexpr char32_t invalid = 0xFFFD;
  const std::size_t start = position++;
  const auto first = static_cast<unsigned char>(text[start]);
  const std::size_t length = utf8_length_of(first);
  if (length == 1) return first;
  if (length == 0 || start + length > text.size()) return invalid;
  char32_t code = first & (0xFFU >> (length + 1));
  for (const char byte : text.substr(position, length - 1)) {
    if (!is_continuation_byte(byte)) return invalid;
    code = (code << 6U) | (static_cast<unsigned char>(byte) & 0x3FU);
  }
  if (!is_character(code, length)) return invalid;
  position = start + length;
  return code;
}

bool is_valid_utf8(std::string_view bytes) {
  for (std::size_t position = 0; position < bytes.size();) {
    const std::size_t start = position;
    if (next_character(bytes, position) >= 0x80 && position - start == 1) return false;
  }
  return true;
}

std::size_t character_count(std::string_view text) {
  return text.size() - static_cast<std::size_t>(std::ranges::count_if(text, is_continuation_byte));
}

}  // namespace grader
