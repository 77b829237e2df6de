// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Ledger: tracks which values each key may hold, for keys that have a single writer. It stores only
// a value's version and size, from which value_of() can recreate the value.
//
// Interface:
//   value_of(version, bytes)          a value: its version, followed by pseudo-random bytes
//   ledger.acknowledge(key, written)  records an acknowledged write: the key holds this value now
//   ledger.allow(key, written)        records an unanswered write, which may take effect later
//   ledger.objection(key, value)      why a read of `value` (std::nullopt: not found) is wrong;
//                                     empty if the read is valid
//   ledger.keys(begin, end)           the keys in this range that certainly have a value
// Thread rule: one thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::chaos {

// REQUIRES: bytes >= 8.
std::string value_of(std::uint64_t version, std::size_t bytes);

class Ledger {
 public:
  struct Written {
    std::uint64_t version = 0;
    std::size_t bytes = 0;
  };

  void acknowledge(const std::string& key, Written written) { rows_[key].certain = written; }
  void allow(const std::string& key, Written written) { rows_[key].possible.push_back(written); }
  std::string objection(const std::string& key, std::optional<std::string_view> value);
  std::vector<std::string> keys(const std::string& begin, const std::string& end) const;

 private:
  struct Row {
    std::optional<Written> certain;
    std::vector<Written> possible;
  };
  std::map<std::string, Row> rows_;
};

}  // namespace patina::chaos
