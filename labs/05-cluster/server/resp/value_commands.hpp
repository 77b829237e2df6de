// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The commands on the value of one key, such as GET, SET, INCR and APPEND. Each is a function from
// the old value to a reply and a write. run_data reads the key and buffers the write.
//
// Interface:
//   find_value_command("APPEND")     its function; null: it is no such command
//   command(words, old, protocol)    returns the reply and the write as a ValueEdit. It may move
//                                    from `old`
//
// Invariants: an edit whose reply is an error writes nothing. A command writes exactly when Redis
// counts the key as modified, which WATCH can observe. No value grows beyond value_bytes_max.
// Thread rule: pure functions.
#pragma once

#include <server/resp/parser.hpp>
#include <server/resp/reply.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace patina::resp {

struct ValueEdit {
  std::string reply;
  std::optional<std::string> value = std::nullopt;  // to be written
  bool erases = false;
};

using ValueCommand = ValueEdit (*)(const Words& words, std::optional<std::string>& old,
                                   Protocol protocol);

[[nodiscard]] ValueCommand find_value_command(std::string_view name);

}  // namespace patina::resp
