// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// MiddleSearch: looks for the key at which a region is split. It looks at all rows of the region,
// but only at a limited number of them at once, however large the region is.
//
// Interface:
//   MiddleSearch search(keys, bytes)
//   search.look(view)     one step: looks at rows_a_step rows at the most. Returns true iff it was
//                         the last one. Each step may have a newer view
//   search.middle()       after the last step: a key with about half of the bytes before it;
//                         nothing if there are fewer than `bytes`, or if the region begins with it
//
// Rows that are written while it searches may be counted or not: the middle need not be exact.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/region.hpp>
#include <patina/mvcc/key.hpp>
#include <patina/storage/engine.hpp>

#include <array>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace patina::cluster {

class MiddleSearch {
 public:
  static constexpr std::size_t rows_a_step = 512;
  static constexpr std::size_t bytes_a_step = 256 << 10;  // the step ends with the row behind them

  MiddleSearch(KeyRange keys, std::size_t bytes)
      : keys_(std::move(keys)), bytes_(bytes), next_(mvcc::encode_key(keys_.begin)) {
    if (keys_.end) end_ = mvcc::encode_key(*keys_.end);
  }

  bool look(const storage::View& view) {
    const std::unique_ptr<storage::Cursor> cursor = view.cursor(families[family_]);
    const std::size_t before = all_;
    std::size_t rows = 0;
    for (cursor->seek(next_); cursor->is_valid(); cursor->next()) {
      if (end_ && cursor->key() >= *end_) break;
      if (rows == rows_a_step || all_ - before >= bytes_a_step) {
        next_ = cursor->key();
        return false;
      }
      ++rows;
      count(cursor->key(), cursor->key().size() + cursor->value().size());
    }
    next_ = mvcc::encode_key(keys_.begin);
    return ++family_ == families.size();
  }

  std::optional<std::string> middle() const {
    if (all_ < bytes_) return std::nullopt;
    std::size_t before = 0;
    for (const auto& [key, size] : samples_) {
      before += size;
      if (before >= all_ / 2 && key != keys_.begin) return key;
    }
    return std::nullopt;
  }

 private:
  // Locks are few, and go soon.
  static constexpr std::array families{storage::Family::data, storage::Family::write};

  void count(std::string_view key, std::size_t size) {
    all_ += size;
    since_ += size;
    if (since_ < bytes_ / 64) return;
    if (const auto version = mvcc::decode_version(key))
      samples_[version->key] += std::exchange(since_, 0);
  }

  const KeyRange keys_;
  const std::size_t bytes_;
  std::optional<std::string> end_;
  std::size_t family_ = 0;
  std::string next_;                            // the row at which the next step begins
  std::size_t all_ = 0;                         // bytes
  std::size_t since_ = 0;                       // the last sample
  std::map<std::string, std::size_t> samples_;  // a key each 1/64 of bytes_, and what is before it
};

}  // namespace patina::cluster
