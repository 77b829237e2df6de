// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/shell/words.hpp>

#include <patina/base/utf8.hpp>

namespace patina::shell {

namespace detail {

int hex_digit(char digit) {
  if (digit >= '0' && digit <= '9') return digit - '0';
  const char lower = static_cast<char>(digit | 0x20);
  return lower >= 'a' && lower <= 'f' ? lower - 'a' + 10 : -1;
}

std::optional<char> take_escape(std::string_view& text) {
  if (text.size() >= 3 && text[0] == 'x') {
    const int high = hex_digit(text[1]);
    const int low = hex_digit(text[2]);
    if (high < 0 || low < 0) return std::nullopt;
    text.remove_prefix(3);
    return static_cast<char>(high * 16 + low);
  }
  for (const auto& [letter, byte] : escapes) {
    if (text.empty() || text[0] != letter) continue;
    text.remove_prefix(1);
    return byte;
  }
  return std::nullopt;
}

std::size_t character_size(std::string_view text) {
  const auto [code, size] = utf8::first_character(text);
  const bool is_control = code < 0x20 || (code >= 0x7f && code < 0xa0);
  return is_control ? 0 : size;
}

}  // namespace detail

Result<std::vector<std::string>, std::string> split_words(std::string_view line) {
  constexpr std::string_view blanks = " \t\r\n";
  std::vector<std::string> words;
  for (;;) {
    line.remove_prefix(std::min(line.find_first_not_of(blanks), line.size()));
    if (line.empty()) return words;
    std::string& word = words.emplace_back();
    if (line[0] != '"') {
      word = line.substr(0, line.find_first_of(blanks));
      line.remove_prefix(word.size());
      continue;
    }
    for (line.remove_prefix(1); !line.empty() && line[0] != '"';) {
      const char byte = line[0];
      line.remove_prefix(1);
      const std::optional<char> meant = byte == '\\' ? detail::take_escape(line) : byte;
      if (!meant) return unexpected(std::string("After \\ stands one of n t r \" \\ or xNN."));
      word += *meant;
    }
    if (line.empty()) return unexpected(std::string("A quote is not closed."));
    line.remove_prefix(1);
    if (!line.empty() && blanks.find(line[0]) == blanks.npos)
      return unexpected(std::string("Behind a closing quote stands a blank."));
  }
}

std::string quoted(std::string_view bytes) {
  std::string text;
  bool needs_quotes = bytes.empty() || bytes[0] == '"';
  while (!bytes.empty()) {
    const char byte = bytes[0];
    const std::size_t size = detail::character_size(bytes);
    const auto* const escape = std::find_if(std::begin(detail::escapes), std::end(detail::escapes),
                                            [&](const auto& one) { return one.second == byte; });
    if (escape != std::end(detail::escapes)) {
      text += {'\\', escape->first};
    } else if (size == 0) {
      constexpr char digits[] = "0123456789abcdef";
      const auto number = static_cast<std::uint8_t>(byte);
      text += {'\\', 'x', digits[number / 16], digits[number % 16]};
    } else {
      text += bytes.substr(0, size);
    }
    needs_quotes = needs_quotes || size == 0 || byte == ' ' || escape != std::end(detail::escapes);
    bytes.remove_prefix(std::max<std::size_t>(size, 1));
  }
  return needs_quotes ? '"' + text + '"' : text;
}

}  // namespace patina::shell
