// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ScanCursors: maps each SCAN cursor to the key at which the scan continues. Client libraries need
// a cursor to be a number, and a key does not fit into a number, so a cursor is a hash of its
// position.
//
// Interface:
//   ScanCursors::number_of(place)   the cursor of a position. It is the same on every node, at any
//                                   time
//   cursors.keep(place)             returns that cursor, and makes this node remember the position
//   cursors.find(number)            the position, if this node remembers it. Cursor 0 is the start
//
// Invariants: a cursor lies in [2^52, 2^53), so a JavaScript number holds it exactly. The node
// remembers at most kept_max positions, with at most bytes_max bytes in total, and evicts the
// oldest first.
// Thread rule: the executor's thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace patina::resp {

class ScanCursors {
 public:
  static constexpr std::size_t kept_max = 10'000;
  static constexpr std::size_t bytes_max = 1 << 20;

  static std::uint64_t number_of(std::string_view place);
  static bool is_cursor(std::uint64_t number) { return number >> 52 == 1; }

  std::optional<std::string> find(std::uint64_t number) const;
  std::uint64_t keep(std::string place);

 private:
  struct Kept {
    std::string place;
    std::uint64_t turn = 0;
  };

  void forget(std::uint64_t number);

  std::map<std::uint64_t, Kept> places_;
  std::map<std::uint64_t, std::uint64_t> numbers_;  // the cursors, by Kept::turn, so oldest first
  std::uint64_t turns_ = 0;
  std::size_t bytes_ = 0;
};

}  // namespace patina::resp
