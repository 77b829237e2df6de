// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// DrawnKey: a random past of one key, and what has become of transaction 1000 on it.
//
// Interface:
//   DrawnKey key = draw_key(random, "a")     key.rows, in the notation of table.hpp, and the facts
//                                            by which a rule decides
// Only what can happen is drawn: nobody commits on a key that is locked, and a transaction has one
// record at most. Thread rule: pure functions of the generator.
#pragma once

#include <patina/base/random.hpp>
#include <patina/mvcc/timestamp.hpp>

#include <cstdint>
#include <optional>
#include <string>

namespace testkit::mvcc {

inline constexpr patina::mvcc::Timestamp drawn_start{1000};
inline constexpr patina::mvcc::Timestamp drawn_commit{1010};

struct DrawnKey {
  enum Fate { nothing, locked, committed, rolled_back };

  std::string name;
  std::string rows;
  Fate fate = nothing;  // of transaction 1000
  bool is_locked_by_other = false;
  bool is_overwritten = false;  // others have committed behind its start
  std::string old_value;        // before transaction 1000; empty: none
};

DrawnKey draw_key(patina::base::Random& random, const std::string& name);

}  // namespace testkit::mvcc
