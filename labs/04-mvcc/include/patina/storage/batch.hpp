// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Batch: changes to an engine's rows that happen together or not at all.
//
// Interface:
//   batch.put(Family::write, key, value)   the row is there afterwards, whatever was there
//   batch.erase(Family::lock, key)         the row is gone afterwards, if it was there
//   batch.add(other)                       the changes of another batch follow
//   batch.changes()                        in the order in which they were made
//   encode(batch), decode_batch(bytes)     bytes for a log: lab 05 writes them into Raft's
//
// A later change of the same row wins. Keys and values are bytes: zero bytes count too.
// Thread rule: a value type.
#pragma once

#include <patina/storage/bytes_io.hpp>

#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::storage {

// The three tables of an engine, with the names that TiKV gives them.
enum class Family : std::uint8_t {
  data,   // TiKV: default. Long values, by key and start timestamp
  lock,   // locks, one a key at most
  write,  // what was committed and rolled back, by key and commit timestamp
};
inline constexpr Family families[] = {Family::data, Family::lock, Family::write};

inline std::string_view name_of(Family family) {
  static constexpr std::string_view names[] = {"default", "lock", "write"};
  return names[static_cast<int>(family)];
}

struct Change {
  Family family{};
  std::string key;
  std::optional<std::string> value;  // none: the row goes
  friend bool operator==(const Change&, const Change&) = default;
};

class Batch {
 public:
  void put(Family family, std::string key, std::string value);
  void erase(Family family, std::string key);
  void add(Batch other);

  bool is_empty() const { return changes_.empty(); }
  const std::vector<Change>& changes() const { return changes_; }
  friend bool operator==(const Batch&, const Batch&) = default;

 private:
  std::vector<Change> changes_;
};

// Each change: a byte (twice the family, plus 1 for a put), the key, and the value of a put.
std::string encode(const Batch& batch);

// Returns nothing where the bytes are not what encode() wrote.
std::optional<Batch> decode_batch(std::string_view bytes);

}  // namespace patina::storage
