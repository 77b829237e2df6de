// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Is a history of transactions one of snapshot isolation, or a serializable one?
//
// Interface:
//   IsolationHistory                 what clients did and were told (isolation_history.hpp)
//   check_isolation(history, level)  nothing if the level allows the history; otherwise a Violation
//   text_of(violation)               its title, its story as numbered sentences, who took part
//
//   IsolationHistory history;
//   Transaction writer = history.begin(1, 10);  // client 1, at tick 10
//   writer.append("x", 1);
//   writer.commit(20);
//   Transaction reader = history.begin(2, 30);
//   reader.read("x", {1});
//   reader.commit(40);
//   CHECK(check_isolation(history, Level::snapshot) == std::nullopt);
//
// Snapshot isolation: a transaction reads from one snapshot, which holds all commits before a point
// and none after it, and its own writes; and of two that write the same key, one commits before the
// other takes its snapshot. Write skew is allowed. A history has this property if and only if its
// dependencies have no cycle without two neighbouring anti-dependencies (Cerone, Gotsman 2018); the
// names G0 to G2 are Adya's (1999).
//
// Invariants: a history that the level allows is never rejected, and equal histories get equal
// answers. An order counts only if it is certain: if lists show it, or a transaction that reads a
// value and replaces it, or timestamps, or in the strict levels time, or if it follows from these.
// What shows only by trying out several orders stays hidden. That is rare; registers without
// timestamps hide more where a history has more than some thousand transactions.
// Limits: past transactions_max or values_max, check_isolation throws std::length_error.
// Thread rule: one thread.
#pragma once

#include <testkit/check/isolation_history.hpp>

#include <cstddef>
#include <cstdint>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace testkit::isolation {

inline constexpr std::size_t transactions_max = 100'000;
inline constexpr std::size_t values_max = 50'000'000;  // written, and in all answers together

// In a strict level a transaction that begins after another was told to have committed comes after
// it: it sees what that one wrote, and all that it saw. Where a history tells began() and
// committing(), real-time order holds the other way too: a transaction whose BEGIN returned before
// another one's COMMIT was sent takes its snapshot before that commit.
enum class Level { snapshot, strict_snapshot, serializable, strict_serializable };

enum class Anomaly {
  unwritten_value,    // a value that nobody wrote
  duplicate,          // a list that holds a value twice
  own_writes,         // a transaction that does not see its own writes
  aborted_read,       // G1a
  intermediate_read,  // G1b
  lost_update,        // two that replaced the same version
  lost_commit,        // what was committed is gone
  dirty_write,        // G0
  circular_flow,      // G1c
  read_skew,          // G-single
  long_fork,          // two readers see two writers in different orders
  stale_read,         // a snapshot that is older than it may be
  early_commit,       // a commit timestamp that is not above the start timestamp
  write_skew,         // G2; only the serializable levels forbid it
  real_time_order     // a commit that takes effect before its COMMIT was sent
};
std::string_view rule_of(Anomaly anomaly);   // "txn.no-read-skew"
std::string_view title_of(Anomaly anomaly);  // "Read skew (G-single): a transaction reads from ..."

struct Violation {
  Anomaly anomaly;
  std::vector<std::uint32_t> transactions;  // their numbers, each once, in the order of the story
  std::vector<std::string> story;           // sentences: who read what, and what follows
  std::vector<std::string> who;             // a line for each of the transactions

  std::string_view rule() const { return rule_of(anomaly); }
  bool operator==(const Violation&) const = default;
};
std::string text_of(const Violation& violation);
std::ostream& operator<<(std::ostream& out, const Violation& violation);

// Throws std::invalid_argument, with a sentence that says why, where a history can't be judged: a
// value written twice to a key (a client that tries again must write a new one), or a key that is
// both a list and a register.
std::optional<Violation> check_isolation(const IsolationHistory& history,
                                         Level level = Level::snapshot);

}  // namespace testkit::isolation
