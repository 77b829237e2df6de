// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Replies, as Redis writes them (RESP2 and RESP3). Thread rule: pure functions.
//
//   simple("OK")          +OK            a word of the protocol's own: no line ends in it
//   error("ERR no")       -ERR no        line ends become spaces
//   number(7)             :7
//   bulk("any bytes")     $9 any bytes
//   nothing()             $-1            there is no such key
//   maybe(value)          a bulk or nothing
//   list({...})           *2 ...         of replies
//   list_of(2, joined)    the same, of replies that are in one string already
//
// These differ between the protocols; the functions above write RESP2:
//                                 RESP2      RESP3
//   nothing(protocol)             $-1        _
//   no_list(protocol)             *-1        _          an EXEC that did not run
//   map_of({k, v}, protocol)      *2 k v     %1 k v
//   set_of({a, b}, protocol)      *2 a b     ~2 a b
//   verbatim("text", protocol)    $4 text    =8 txt:text
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::resp {

enum class Protocol : std::uint8_t { resp2, resp3 };

std::string simple(std::string_view word);

std::string error(std::string_view sentence);

std::string number(std::int64_t number);

std::string bulk(std::string_view bytes);

std::string nothing();

std::string maybe(const std::optional<std::string>& value);

std::string list(const std::vector<std::string>& replies);

std::string list_of(std::size_t count, std::string joined);

std::string nothing(Protocol protocol);

std::string maybe(const std::optional<std::string>& value, Protocol protocol);

std::string no_list(Protocol protocol);

std::string map_of(const std::vector<std::string>& keys_and_values, Protocol protocol);

std::string set_of(const std::vector<std::string>& replies, Protocol protocol);

std::string verbatim(std::string_view text, Protocol protocol);

}  // namespace patina::resp
