// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws random rows for testing the functions that scan a range of keys (tasks 4i and 4j): four
// keys, each with up to five records of any kind, and perhaps a lock.
//
// Interface:
//   const DrawnHistory rows(dice, draw_versions);
//   draw_boundary(rows, dice)     a timestamp at or next to the start or the commit of a record
//   draw_range(rows, dice)        a range that begins and ends at a key, or between two
// Thread rule: one thread.
#pragma once

#include <testkit/mvcc/drawn_history.hpp>

#include <optional>
#include <string>

namespace testkit::mvcc {

struct DrawnRange {
  bool contains(const std::string& key) const { return key >= begin && (!end || key < *end); }
  std::string show() const;

  std::string begin;
  std::optional<std::string> end;
};

void draw_versions(DrawnHistory& rows, Dice& dice);
patina::mvcc::Timestamp draw_boundary(const DrawnHistory& rows, Dice& dice);
DrawnRange draw_range(const DrawnHistory& rows, Dice& dice);

}  // namespace testkit::mvcc
