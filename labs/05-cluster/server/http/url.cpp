// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/http/url.hpp>

#include <algorithm>
#include <cstddef>
#include <utility>

namespace patina::http {
namespace {

int hex_digit(char digit) {
  constexpr std::string_view digits = "0123456789abcdef";
  const char lower = digit >= 'A' && digit <= 'F' ? static_cast<char>(digit | 0x20) : digit;
  const std::size_t value = digits.find(lower);
  return value == digits.npos ? -1 : static_cast<int>(value);
}

// Decodes percent escapes: %41 becomes A. In a query, + becomes a space.
std::optional<std::string> decoded(std::string_view text, bool is_query) {
  std::string bytes;
  while (!text.empty()) {
    char byte = text[0];
    std::size_t size = 1;
    if (byte == '+' && is_query) byte = ' ';
    if (byte == '%') {
      const int high = text.size() > 2 ? hex_digit(text[1]) : -1;
      const int low = text.size() > 2 ? hex_digit(text[2]) : -1;
      if (high < 0 || low < 0) return std::nullopt;
      byte = static_cast<char>(high * 16 + low);
      size = 3;
    }
    bytes += byte;
    text.remove_prefix(size);
  }
  return bytes;
}

}  // namespace

std::string_view trimmed(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
  return text.substr(0, text.find_last_not_of(" \t") + 1);
}

std::optional<Target> read_target(std::string_view text) {
  if (!text.starts_with('/')) return std::nullopt;
  const std::size_t end = std::min(text.find('?'), text.size());
  std::optional<std::string> path = decoded(text.substr(0, end), false);
  if (!path) return std::nullopt;
  Target target{std::move(*path), {}};
  text.remove_prefix(std::min(end + 1, text.size()));
  while (!text.empty()) {
    const std::string_view pair = text.substr(0, text.find('&'));
    const std::size_t equals = std::min(pair.find('='), pair.size());
    std::optional<std::string> name = decoded(pair.substr(0, equals), true);
    std::optional<std::string> value =
        decoded(pair.substr(std::min(equals + 1, pair.size())), true);
    if (!name || !value) return std::nullopt;
    target.query.emplace(std::move(*name), std::move(*value));
    text.remove_prefix(std::min(pair.size() + 1, text.size()));
  }
  return target;
}

bool is_this_machine(std::string_view host) {
  if (host.starts_with('[')) {
    const std::size_t end = host.find(']');
    if (end == host.npos || (end + 1 < host.size() && host[end + 1] != ':')) return false;
    return host.substr(1, end - 1).find_first_not_of("0123456789abcdefABCDEF:.") == host.npos;
  }
  const std::string_view name = host.substr(0, host.find(':'));
  return name == "localhost" ||
         (!name.empty() && name.find_first_not_of("0123456789.") == name.npos);
}

}  // namespace patina::http
