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
  static constexpr std::size_t bytes_a_step = 256 << 10;  // the step ends with the row after them

  MiddleSearch(KeyRange keys, std::size_t bytes);
  bool look(const storage::View& view);
  std::optional<std::string> middle() const;
  std::size_t bytes() const { return all_; }  // that it has seen

 private:
  // Locks are few, and go soon.
  static constexpr std::array families{storage::Family::data, storage::Family::write};

  void count(std::string_view key, std::size_t size);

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
