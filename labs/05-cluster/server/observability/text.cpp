// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/observability/text.hpp>

#include <patina/shell/words.hpp>

#include <algorithm>
#include <cstdint>

namespace patina::seeing {
namespace detail {
namespace {

constexpr std::string_view replacement = "\xef\xbf\xbd";  // U+FFFD

// Escapes each ASCII byte with `write(text, byte)`. Other valid UTF-8 is copied, and each invalid
// byte becomes U+FFFD.
template <class Write>
std::string written(std::string_view bytes, Write write) {
  std::string text;
  while (!bytes.empty()) {
    const std::size_t size = shell::detail::character_size(bytes);
    if (static_cast<std::uint8_t>(bytes[0]) < 0x80)
      write(text, bytes[0]);
    else
      text += size > 0 ? bytes.substr(0, size) : replacement;
    bytes.remove_prefix(std::max<std::size_t>(size, 1));
  }
  return text;
}

}  // namespace
}  // namespace detail

std::string html_text(std::string_view bytes) {
  return detail::written(bytes, [](std::string& text, char byte) {
    if (byte == '&')
      text += "&amp;";
    else if (byte == '<')
      text += "&lt;";
    else if (byte == '>')
      text += "&gt;";
    else if (byte == '"')
      text += "&quot;";
    else if (byte == '\'')
      text += "&#39;";
    else if (detail::is_control(byte) && byte != '\n' && byte != '\t')
      text += detail::replacement;  // XML cannot represent this control character
    else
      text += byte;
  });
}

std::string json_text(std::string_view bytes) {
  return '"' +
         detail::written(bytes,
                         [](std::string& text, char byte) {
                           constexpr char digits[] = "0123456789abcdef";
                           const auto number = static_cast<std::uint8_t>(byte);
                           if (byte == '"' || byte == '\\')
                             text += {'\\', byte};
                           else if (detail::is_control(byte))
                             text +=
                                 {'\\', 'u', '0', '0', digits[number / 16], digits[number % 16]};
                           else
                             text += byte;
                         }) +
         '"';
}

std::string label_text(std::string_view bytes) {
  return detail::written(bytes, [](std::string& text, char byte) {
    if (byte == '\n')
      text += "\\n";
    else if (byte == '"' || byte == '\\')
      text += {'\\', byte};
    else
      text += byte;
  });
}

std::string shown_key(std::string_view key) {
  if (key.size() <= shown_key_bytes_max) return shell::quoted(key);
  return shell::quoted(key.substr(0, shown_key_bytes_max)) + "...";
}

}  // namespace patina::seeing
