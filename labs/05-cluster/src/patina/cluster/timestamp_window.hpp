// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5d, first part: timestamps that never go back, whichever node gives them.
//
// All transactions are ordered by timestamps from one place: the leader of the map group. If each
// timestamp were an entry in the log, each would cost a sync. So the leader writes an end into the
// log: all timestamps are below it. It gives these timestamps from memory, and moves the end before
// it gets there. A new leader begins at the end that it finds in its log. So its timestamps are
// above all that the old leader has given, or still gives.
//
// Interface:
//   window.lead()                  call it when this node leads, and has applied all entries before
//   window.applied(end)            an entry of the log has moved the end (on every replica)
//   window.take(count, now_ms)     the first of `count` timestamps, in steps of 2; nothing if they
//                                  would reach the end
//   window.next_end(now_ms)        the new end to write to the log now; nothing while there is room
//   window.end()                   the end in the log
//
// Contract:
//   - timestamps are even, and each is above all that were given before, by any leader;
//   - all timestamps are below the end, however large `count` is. A take() that is refused uses up
//     no timestamps;
//   - they follow the time of day if it is ahead. If the clock stands still or goes back, they go
//     on from the last timestamp;
//   - a new end leaves room for room_ms or more, and next_end returns one when less than half is
//     left (at exactly half, it may). Room counts from the timestamp that take() would give next;
//   - the end never moves back, even if an old leader's entry is applied late.
// With a `count` of 0, take() may give a timestamp or nothing.
// REQUIRES: take() and next_end() are called only after lead().
// Thread rule: one thread.
// See also: Percolator's timestamp oracle; PD's tso.go, which could go back in 2022 (pd #4884).
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/timestamp.hpp>

#include <algorithm>
#include <cstdint>
#include <optional>

namespace patina::cluster {

using mvcc::Timestamp;

class TimestampWindow {
 public:
  static constexpr std::uint64_t room_ms = 3000;

  Timestamp end() const { return end_; }

  void lead() {
    not_implemented("5d", "begin after all that was given before");
  }

  void applied(Timestamp end) {
    static_cast<void>(end);
    not_implemented("5d", "move the end, and never back");
  }

  std::optional<Timestamp> take(std::uint64_t count, std::uint64_t now_ms) {
    static_cast<void>(count);
    static_cast<void>(now_ms);
    not_implemented("5d", "give timestamps up to the end");
  }

  std::optional<Timestamp> next_end(std::uint64_t now_ms) const {
    static_cast<void>(now_ms);
    not_implemented("5d", "say how far the end should move, if it should");
  }

 private:
  Timestamp end_;   // as the log says
  Timestamp next_;  // of a leader
};

}  // namespace patina::cluster
