// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The commands that a node knows: how many words each takes, and what it does to which keys.
//
// Interface:
//   find_command("get")           its row; null: there is none
//   complaint(words)              why a command cannot even be queued: its name, its number of
//                                 words, or that it asks for expiry. The sentences are Redis' own,
//                                 which some libraries look for. Nothing if all is well
//   keys_of(row, words)           the keys that it names, in order, with repetitions
//   needs_values(row, words)      does it read them? A plain SET or MSET does not
//   is_word(word, "NX")           compares without regard to case
// Thread rule: pure functions.
#pragma once

#include <server/resp/parser.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace patina::resp {

enum class CommandKind : std::uint8_t {
  data,     // reads and writes keys: may stand in a transaction
  session,  // about this connection
  cluster,  // about the cluster
};

// Which words are keys.
struct KeyPositions {
  std::size_t first = 0;  // 0: none is
  std::size_t last = 0;   // 0: up to the last word
  std::size_t step = 1;
};

struct CommandRow {
  std::string_view name;
  CommandKind kind;
  std::size_t words_min;  // with its name
  std::size_t words_max;  // 0: any number
  KeyPositions keys = {};
  bool reads = false;  // whatever its options are; see needs_values
  bool writes = false;
  bool is_batchable = false;  // a data command that touches only the keys that it names
};

namespace detail {

inline constexpr KeyPositions no_keys{}, one_key{1, 1}, two_keys{1, 2}, all_keys{1, 0};
inline constexpr KeyPositions key_value_pairs{1, 0, 2};

enum class KeyUse : std::uint8_t { read, write, update };

constexpr CommandRow data_row(std::string_view name, std::size_t words_min, std::size_t words_max,
                              KeyPositions keys, KeyUse use) {
  CommandRow row{name, CommandKind::data, words_min, words_max, keys};
  row.reads = use != KeyUse::write;
  row.writes = use != KeyUse::read;
  row.is_batchable = keys.first != 0;
  return row;
}

// The most frequent commands come first, since find_command searches from the top.
inline constexpr CommandRow command_rows[] = {
    data_row("GET", 2, 2, one_key, KeyUse::read),
    data_row("SET", 3, 0, one_key, KeyUse::write),
    data_row("INCR", 2, 2, one_key, KeyUse::update),
    data_row("DEL", 2, 0, all_keys, KeyUse::update),
    data_row("MGET", 2, 0, all_keys, KeyUse::read),
    data_row("MSET", 3, 0, key_value_pairs, KeyUse::write),
    data_row("EXISTS", 2, 0, all_keys, KeyUse::read),
    data_row("INCRBY", 3, 3, one_key, KeyUse::update),
    data_row("DECR", 2, 2, one_key, KeyUse::update),
    data_row("DECRBY", 3, 3, one_key, KeyUse::update),
    data_row("INCRBYFLOAT", 3, 3, one_key, KeyUse::update),
    data_row("SETNX", 3, 3, one_key, KeyUse::update),
    data_row("MSETNX", 3, 0, key_value_pairs, KeyUse::update),
    data_row("GETSET", 3, 3, one_key, KeyUse::update),
    data_row("GETDEL", 2, 2, one_key, KeyUse::update),
    data_row("GETEX", 2, 0, one_key, KeyUse::read),
    data_row("APPEND", 3, 3, one_key, KeyUse::update),
    data_row("STRLEN", 2, 2, one_key, KeyUse::read),
    data_row("GETRANGE", 4, 4, one_key, KeyUse::read),
    data_row("SUBSTR", 4, 4, one_key, KeyUse::read),
    data_row("SETRANGE", 4, 4, one_key, KeyUse::update),
    data_row("TYPE", 2, 2, one_key, KeyUse::read),
    data_row("UNLINK", 2, 0, all_keys, KeyUse::update),
    data_row("TOUCH", 2, 0, all_keys, KeyUse::read),
    data_row("RENAME", 3, 3, two_keys, KeyUse::update),
    data_row("RENAMENX", 3, 3, two_keys, KeyUse::update),
    data_row("COPY", 3, 0, two_keys, KeyUse::update),
    data_row("TTL", 2, 2, one_key, KeyUse::read),
    data_row("PTTL", 2, 2, one_key, KeyUse::read),
    data_row("EXPIRETIME", 2, 2, one_key, KeyUse::read),
    data_row("PEXPIRETIME", 2, 2, one_key, KeyUse::read),
    data_row("PERSIST", 2, 2, one_key, KeyUse::read),
    data_row("SCAN", 2, 0, no_keys, KeyUse::read),
    data_row("RANGE", 1, 4, no_keys, KeyUse::read),
    data_row("KEYS", 2, 2, no_keys, KeyUse::read),
    data_row("DBSIZE", 1, 1, no_keys, KeyUse::read),
    data_row("RANDOMKEY", 1, 1, no_keys, KeyUse::read),
    data_row("FLUSHALL", 1, 0, no_keys, KeyUse::update),
    data_row("FLUSHDB", 1, 0, no_keys, KeyUse::update),
    {"MULTI", CommandKind::session, 1, 1},
    {"EXEC", CommandKind::session, 1, 1},
    {"DISCARD", CommandKind::session, 1, 1},
    {"WATCH", CommandKind::session, 2, 0, all_keys},
    {"UNWATCH", CommandKind::session, 1, 1},
    {"TXN", CommandKind::session, 2, 0},
    {"PING", CommandKind::session, 1, 0},
    {"ECHO", CommandKind::session, 2, 2},
    {"QUIT", CommandKind::session, 1, 0},
    {"RESET", CommandKind::session, 1, 1},
    {"TIME", CommandKind::session, 1, 1},
    {"SELECT", CommandKind::session, 2, 2},
    {"AUTH", CommandKind::session, 2, 0},
    {"HELLO", CommandKind::session, 1, 0},
    {"CLIENT", CommandKind::session, 2, 0},
    {"COMMAND", CommandKind::session, 1, 0},
    {"CONFIG", CommandKind::session, 2, 0},
    {"INFO", CommandKind::cluster, 1, 0},
    {"STATUS", CommandKind::cluster, 1, 1},
    {"SPLIT", CommandKind::cluster, 2, 2},
    {"LEADER", CommandKind::cluster, 2, 2},
    {"REMOVE", CommandKind::cluster, 2, 2},
    {"QUERY", CommandKind::cluster, 2, 0},
    {"READY", CommandKind::cluster, 1, 2},
    {"HEALTH", CommandKind::cluster, 1, 1},
    {"SNAPSHOT", CommandKind::cluster, 2, 4},
};

}  // namespace detail

inline std::span<const CommandRow> all_commands() { return detail::command_rows; }

std::string upper(std::string_view word);
std::string lower(std::string_view word);

// REQUIRES: `capitals` has no lower-case letter.
bool is_word(std::string_view word, std::string_view capitals);

const CommandRow* find_command(std::string_view name);

std::optional<std::string> complaint(const Words& words);

bool is_locking_read(const Words& words);  // GET key FOR UPDATE
bool uses_keys(const CommandRow& row);     // may it read or write the client's data?

std::string wrong_arity(std::string_view name);  // Redis' sentence

// REQUIRES of both: complaint(words) has none. The views point into `words`.
std::vector<std::string_view> keys_of(const CommandRow& row, const Words& words);
bool needs_values(const CommandRow& row, const Words& words);

// May it write one of its keys, and only read another? Snapshot isolation would allow write skew.
bool may_skew(const CommandRow& row, const Words& words);

}  // namespace patina::resp
