// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/reply.hpp>

namespace patina::resp {

std::string simple(std::string_view word) { return "+" + std::string(word) + "\r\n"; }

std::string error(std::string_view sentence) {
  std::string text = "-";
  for (const char c : sentence) text += c == '\r' || c == '\n' ? ' ' : c;
  return text + "\r\n";
}

std::string number(std::int64_t number) { return ":" + std::to_string(number) + "\r\n"; }

std::string bulk(std::string_view bytes) {
  std::string text = "$" + std::to_string(bytes.size()) + "\r\n";
  text.reserve(text.size() + bytes.size() + 2);
  text += bytes;
  text += "\r\n";
  return text;
}

std::string nothing() { return "$-1\r\n"; }

std::string maybe(const std::optional<std::string>& value) {
  return value ? bulk(*value) : nothing();
}

std::string list(const std::vector<std::string>& replies) {
  std::string text = "*" + std::to_string(replies.size()) + "\r\n";
  for (const std::string& reply : replies) text += reply;
  return text;
}

std::string list_of(std::size_t count, std::string joined) {
  joined.insert(0, "*" + std::to_string(count) + "\r\n");
  return joined;
}

}  // namespace patina::resp
