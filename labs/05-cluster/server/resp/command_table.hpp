// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The commands that a node knows, and how many words each takes.
//
// Interface:
//   find_command("get")           its row; null: there is none
//   complaint(words)              what is wrong with a command's name or number of words, in Redis'
//                                 own sentences, which some libraries look for; nothing if all is
//                                 well
// Thread rule: pure functions.
#pragma once

#include <server/resp/parser.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace patina::resp {

enum class CommandKind : std::uint8_t {
  data,     // reads and writes keys: may stand in a transaction
  session,  // about this connection
  cluster,  // about the cluster
};

struct CommandRow {
  std::string_view name;
  CommandKind kind;
  std::size_t words_min;  // with its name
  std::size_t words_max;  // 0: any number
};

inline constexpr CommandRow command_table[] = {
    {"GET", CommandKind::data, 2, 2},        {"SET", CommandKind::data, 3, 5},
    {"DEL", CommandKind::data, 2, 0},        {"EXISTS", CommandKind::data, 2, 0},
    {"MGET", CommandKind::data, 2, 0},       {"MSET", CommandKind::data, 3, 0},
    {"INCR", CommandKind::data, 2, 2},       {"INCRBY", CommandKind::data, 3, 3},
    {"DECR", CommandKind::data, 2, 2},       {"DECRBY", CommandKind::data, 3, 3},
    {"SCAN", CommandKind::data, 2, 8},       {"RANGE", CommandKind::data, 1, 4},
    {"MULTI", CommandKind::session, 1, 1},   {"EXEC", CommandKind::session, 1, 1},
    {"DISCARD", CommandKind::session, 1, 1}, {"BEGIN", CommandKind::session, 1, 1},
    {"COMMIT", CommandKind::session, 1, 1},  {"ROLLBACK", CommandKind::session, 1, 1},
    {"PING", CommandKind::session, 1, 2},    {"ECHO", CommandKind::session, 2, 2},
    {"QUIT", CommandKind::session, 1, 1},    {"SELECT", CommandKind::session, 2, 2},
    {"AUTH", CommandKind::session, 2, 3},    {"HELLO", CommandKind::session, 1, 0},
    {"CLIENT", CommandKind::session, 2, 0},  {"COMMAND", CommandKind::session, 1, 0},
    {"CONFIG", CommandKind::session, 2, 0},  {"INFO", CommandKind::cluster, 1, 0},
    {"STATUS", CommandKind::cluster, 1, 1},  {"SPLIT", CommandKind::cluster, 2, 2},
    {"LEADER", CommandKind::cluster, 2, 2},  {"REMOVE", CommandKind::cluster, 2, 2},
};

std::string upper(std::string_view word);

const CommandRow* find_command(std::string_view name);

std::optional<std::string> complaint(const Words& words);

}  // namespace patina::resp
