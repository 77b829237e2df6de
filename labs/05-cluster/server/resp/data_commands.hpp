// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Commands on keys. Each runs in a transaction, so it is atomic, as it is in Redis.
//
// Interface:
//   co_await run_data(scope, words)   the reply; Unreachable: no answer came. The limits span all
//                                     commands of the scope's transaction
//   keys_read_by(words)               for a ReadAhead (client/read_ahead.hpp)
// REQUIRES: complaint(words) has none, and the command is of kind data.
// Limits: key_bytes_max (also of patterns and range bounds), value_bytes_max, and those of
// footprint.hpp.
// ENSURES: a command that replies with an error, or gets no answer, has written nothing.
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/service.hpp>
#include <patina/task.hpp>
#include <server/resp/command_table.hpp>
#include <server/resp/footprint.hpp>
#include <server/resp/glob.hpp>
#include <server/resp/reply.hpp>
#include <server/resp/scan_cursors.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::mvcc {
class Transaction;
}
namespace patina::cluster {
class OpenTransaction;
}

namespace patina::resp {

inline constexpr std::size_t key_bytes_max = 4 << 10;
inline constexpr std::size_t value_bytes_max = 4 << 20;

// What a command runs in.
struct DataScope {
  mvcc::Transaction& transaction;
  ScanCursors& cursors;
  Footprint& footprint;
  cluster::OpenTransaction* entry = nullptr;
  Footprint::Refusal refusal = std::nullopt;  // of the command that has passed a limit
  Protocol protocol = Protocol::resp2;

  bool may_write(const Footprint::Writes& writes);
  bool may_reply(std::size_t bytes);
  std::string refused() const { return error(*refusal); }
};

using DataReply = Result<std::string, mvcc::Unreachable>;

namespace detail {

struct ScanWords {
  std::optional<std::string> pattern;
  std::int64_t count = 10;
  bool wants_strings = true;  // TYPE names no other type
  std::optional<std::string> trouble;
};

ScanWords scan_words(const Words& words);

// Only in its shortest form, as in Redis: not "007", "+7" or "-0".
std::optional<std::int64_t> integer(std::string_view text);

inline constexpr std::string_view not_an_integer = "ERR value is not an integer or out of range";
inline constexpr std::string_view syntax_error = "ERR syntax error";

std::string too_long(std::string_view what, std::size_t bytes_max);  // the sentence

}  // namespace detail

// The keys whose values a command reads, in this order. The views point into `words`.
std::vector<std::string_view> keys_read_by(const Words& words);

// REQUIRES: both arguments outlive the task.
Task<DataReply> run_data(DataScope& scope, const Words& words);

}  // namespace patina::resp
