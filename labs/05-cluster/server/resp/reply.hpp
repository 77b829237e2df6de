// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Replies, as Redis writes them (RESP2). Thread rule: pure functions.
//
//   simple("OK")          +OK            a word of the protocol's own: no line ends in it
//   error("ERR no")       -ERR no        line ends become spaces
//   number(7)             :7
//   bulk("any bytes")     $9 any bytes
//   nothing()             $-1            there is no such key
//   maybe(value)          a bulk or nothing
//   list({...})           *2 ...         of replies
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::resp {

inline std::string simple(std::string_view word) { return "+" + std::string(word) + "\r\n"; }

inline std::string error(std::string_view sentence) {
  std::string text = "-";
  for (const char c : sentence) text += c == '\r' || c == '\n' ? ' ' : c;
  return text + "\r\n";
}

inline std::string number(std::int64_t number) { return ":" + std::to_string(number) + "\r\n"; }

inline std::string bulk(std::string_view bytes) {
  std::string text = "$" + std::to_string(bytes.size()) + "\r\n";
  text += bytes;
  return text += "\r\n";
}

inline std::string nothing() { return "$-1\r\n"; }

inline std::string maybe(const std::optional<std::string>& value) {
  return value ? bulk(*value) : nothing();
}

inline std::string list(const std::vector<std::string>& replies) {
  std::string text = "*" + std::to_string(replies.size()) + "\r\n";
  for (const std::string& reply : replies) text += reply;
  return text;
}

}  // namespace patina::resp
