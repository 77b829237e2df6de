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
//   list_of(2, joined)    the same, of replies that are in one string already
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::resp {

std::string simple(std::string_view word);

std::string error(std::string_view sentence);

std::string number(std::int64_t number);

std::string bulk(std::string_view bytes);

std::string nothing();

std::string maybe(const std::optional<std::string>& value);

std::string list(const std::vector<std::string>& replies);

std::string list_of(std::size_t count, std::string joined);

}  // namespace patina::resp
