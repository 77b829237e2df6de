// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Timestamp: a moment of the database. It orders transactions, and is made of a time of day.
//
// Interface:
//   Timestamp{n}                       compare, value(); 0 is before every other timestamp
//   make_timestamp(ms, count)          the count'th timestamp of a millisecond since 1970
//   milliseconds_of(timestamp)         the time of day in it: what the age of a lock is measured by
//   computed_after(timestamp)          the first timestamp after it that no oracle gives
//   newest                             a read at `newest` sees all that is committed
//
// Whoever gives timestamps to clients gives even ones, each once. A node that computes a commit
// timestamp itself (one phase, 4c) takes an odd one. So no commit record ever overwrites another
// transaction's rollback record, which is stored at the start timestamp of that transaction.
// Thread rule: a value type.
#pragma once

#include <patina/base/strong.hpp>

#include <cstdint>
#include <limits>
#include <string>

namespace patina::mvcc {

struct TimestampTag;
using Timestamp = base::Strong<TimestampTag, std::uint64_t>;

inline constexpr int timestamp_count_bits = 18;
inline constexpr Timestamp newest{std::numeric_limits<std::uint64_t>::max()};

// REQUIRES: count < 2^17. ENSURES: even.
constexpr Timestamp make_timestamp(std::uint64_t milliseconds, std::uint64_t count = 0) {
  return Timestamp{(milliseconds << timestamp_count_bits) | (count << 1)};
}
constexpr std::uint64_t milliseconds_of(Timestamp timestamp) {
  return timestamp.value() >> timestamp_count_bits;
}
constexpr Timestamp computed_after(Timestamp timestamp) {
  return Timestamp{(timestamp.value() + 1) | 1};
}

inline std::string to_string(Timestamp timestamp) { return std::to_string(timestamp.value()); }

}  // namespace patina::mvcc
