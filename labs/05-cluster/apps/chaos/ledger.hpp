// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Ledger: what each key of a single writer may hold, without keeping the values themselves.
//
// Interface:
//   value_of(version, bytes)          a value that names its version, and has no two equal parts
//   ledger.acknowledge(key, written)  the key holds this now
//   ledger.allow(key, written)        a write without an answer: it may take effect at any time
//   ledger.objection(key, value)      why the key can't hold this value (or none); empty: it can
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
