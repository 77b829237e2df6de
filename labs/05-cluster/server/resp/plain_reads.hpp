// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// PlainReads: what a pessimistic transaction may have learnt from reads without a lock. It takes a
// fixed amount of memory, so it may count a key that was not read. That costs at most a conflict.
//
// Interface:
//   reads.add(row, words)                   call it for each command that only reads
//   reads.has_seen(key)                     may the client know the key's value, or that it exists?
//   reads.is_outdated(key, seen, newest)    is what the client knows of the key no longer true?
// Thread rule: a value type.
#pragma once

#include <patina/mvcc/client.hpp>
#include <server/resp/command_table.hpp>

#include <bitset>
#include <optional>
#include <string>

namespace patina::resp {

class PlainReads {
 public:
  using Value = std::optional<std::string>;

  void add(const CommandRow& row, const Words& words);
  [[nodiscard]] bool has_seen(const std::string& key) const {
    return has_listed_keys_ || has_read_value(key);
  }
  [[nodiscard]] bool is_outdated(const std::string& key, const Value& seen,
                                 const Value& newest) const {
    return has_read_value(key) ? seen != newest : seen.has_value() != newest.has_value();
  }

 private:
  [[nodiscard]] bool has_read_value(const std::string& key) const;
  [[nodiscard]] std::size_t bit_of(std::string_view key) const;

  std::bitset<16'384> keys_;          // a Bloom filter of the keys that commands have named
  std::optional<mvcc::Range> range_;  // covers the ranges of all RANGE commands
  bool has_listed_keys_ = false;      // by SCAN, for example, which shows no values
};

}  // namespace patina::resp
