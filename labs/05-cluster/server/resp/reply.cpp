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

std::string nothing(Protocol protocol) { return protocol == Protocol::resp3 ? "_\r\n" : nothing(); }

std::string maybe(const std::optional<std::string>& value, Protocol protocol) {
  return value ? bulk(*value) : nothing(protocol);
}

std::string no_list(Protocol protocol) { return protocol == Protocol::resp3 ? "_\r\n" : "*-1\r\n"; }

std::string map_of(const std::vector<std::string>& keys_and_values, Protocol protocol) {
  std::string text = list(keys_and_values);
  if (protocol == Protocol::resp3)
    text.replace(0, text.find('\r'), "%" + std::to_string(keys_and_values.size() / 2));
  return text;
}

std::string set_of(const std::vector<std::string>& replies, Protocol protocol) {
  std::string text = list(replies);
  if (protocol == Protocol::resp3) text.front() = '~';
  return text;
}

std::string verbatim(std::string_view text, Protocol protocol) {
  if (protocol == Protocol::resp2) return bulk(text);
  std::string reply = bulk("txt:" + std::string(text));
  reply.front() = '=';
  return reply;
}

}  // namespace patina::resp
