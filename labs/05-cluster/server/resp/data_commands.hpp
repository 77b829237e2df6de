// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Commands on keys. Each runs in a transaction, so it is atomic, as it is in Redis.
//
// Interface:
//   co_await run_data(transaction, words, cursors)   the reply; Unreachable: no answer came
//   ScanCursors      the position of each SCAN. Redis' cursors are numbers, and libraries need
//                    numbers
// REQUIRES: complaint(words) has none, and the command is of kind data.
// Limits: key_bytes_max, value_bytes_max.
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/service.hpp>
#include <patina/task.hpp>
#include <server/resp/command_table.hpp>
#include <server/resp/glob.hpp>
#include <server/resp/reply.hpp>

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

namespace patina::resp {

inline constexpr std::size_t key_bytes_max = 4 << 10;
inline constexpr std::size_t value_bytes_max = 4 << 20;

class ScanCursors {
 public:
  static constexpr std::size_t kept_max = 10'000;

  // Where to go on; nothing: there is no such cursor, or it is too old.
  std::optional<std::string> find(std::uint64_t number) const;
  std::uint64_t keep(std::string place);

 private:
  std::map<std::uint64_t, std::string> places_;
  std::uint64_t last_ = 0;
};

using DataReply = Result<std::string, mvcc::Unreachable>;

namespace detail {

struct ScanWords {
  std::optional<std::string> pattern;
  std::int64_t count = 10;
  std::optional<std::string> trouble;
};

ScanWords scan_words(const Words& words);

}  // namespace detail

Task<DataReply> run_data(mvcc::Transaction& transaction, Words words, ScanCursors& cursors);

}  // namespace patina::resp
