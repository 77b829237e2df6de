// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// KeyRows: all rows of a key together, and KeyWalk, which goes from key to key.
//
// Interface:
//   KeyWalk walk(view, from)     begins at the first key from `from` on
//   walk.key()                   the key that comes next; nothing: there is none
//   walk.take(key)               its rows; the walk goes on to the next key
//   walk.has_more_than(key, n)   does this key have more than n records?
//   walk.take_part(key, from, n) n of its records from that version back, with their long values
// A view that fails ends the walk early and may cut a key's rows short: ask its failure() last.
// REQUIRES: the view outlives the walk, and take() gets what key() has given.
// Thread rule: one thread.
#pragma once

#include <patina/mvcc/record.hpp>
#include <patina/storage/engine.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::seeing {

struct KeyRows {
  std::string key;
  std::optional<mvcc::Lock> lock;
  std::vector<std::pair<mvcc::Timestamp, mvcc::Record>> records;  // with their places, newest first
  std::set<mvcc::Timestamp> values;                               // long ones, by start timestamp
  std::uint64_t count = 0;
  std::uint64_t unreadable = 0;
};

class KeyWalk {
 public:
  KeyWalk(const storage::View& view, std::string_view from);

  // A row whose key can't be read ends the walk.
  std::optional<std::string> key() const;

  KeyRows take(std::string key);

  bool has_more_than(const std::string& key, std::uint64_t records);
  // Sets `from` to the next older version, or to mvcc::newest after the last. The walk ends here.
  KeyRows take_part(std::string key, mvcc::Timestamp& from, std::uint64_t records);

 private:
  std::unique_ptr<storage::Cursor> locks_, records_, values_;
  std::unique_ptr<storage::Cursor> scout_;  // runs ahead of records_
};

}  // namespace patina::seeing
