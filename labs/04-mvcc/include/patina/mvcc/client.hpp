// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a client and its Transaction (task 4e) tell each other: options, ranges, outcomes.
//
// Interface:
//   TransactionOptions     how long to wait, and who finishes what may follow the outcome
//   Range, Pair            what scan() takes and gives
//   TransactionOutcome     what commit() gives: committed, conflict or undetermined
//   blockers_of(answer)    the locks that were in the way of a read
//
// Thread rule: value types.
#pragma once

#include <patina/mvcc/requests.hpp>
#include <patina/mvcc/timestamp.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina {
class Executor;
}

namespace patina::mvcc {

// Numbers and a pointer only: so a temporary one may stand in a call that is awaited.
struct TransactionOptions {
  std::chrono::milliseconds ttl{3000};        // a client that is silent for so long counts as dead
  std::chrono::milliseconds patience{10000};  // a request without an answer is repeated for so long
  // Runs what may follow the outcome: the locks on the other keys. None: commit() does it first.
  Executor* background = nullptr;
};

// The keys that a scan reads. Range() is all keys, from the first to the last.
struct Range {
  static constexpr std::size_t no_limit = std::numeric_limits<std::size_t>::max();

  explicit Range(std::string from = {}, std::optional<std::string> to = std::nullopt,
                 std::size_t rows_max = no_limit, bool backward = false)
      : begin(std::move(from)), end(std::move(to)), limit(rows_max), is_backward(backward) {}

  std::string begin;
  std::optional<std::string> end;  // the first key after it; none: to the last key
  std::size_t limit;
  bool is_backward;  // from the last key to the first
};

struct Pair {
  std::string key;
  std::string value;
  friend bool operator==(const Pair&, const Pair&) = default;
};

struct TransactionOutcome {
  enum Kind : std::uint8_t {
    committed,     // everybody who begins now sees all of its writes
    conflict,      // nothing has happened, and nothing will. Worth another try from the start
    undetermined,  // it was committed, or will be, or never: nobody has answered
  };

  Kind kind{};
  Timestamp at;     // of committed. Of a transaction without writes: its start
  std::string key;  // of conflict: where another transaction was in the way
  std::string why;  // of undetermined: a sentence for people

  static TransactionOutcome committed_at(Timestamp at) { return {committed, at, {}, {}}; }
  static TransactionOutcome conflict_on(std::string key) {
    return {conflict, {}, std::move(key), {}};
  }
  static TransactionOutcome unknown(std::string why) {
    return {undetermined, {}, {}, std::move(why)};
  }
};

std::vector<Blocker> blockers_of(const Get::Answer& answer);
std::vector<Blocker> blockers_of(const Scan::Answer& answer);

}  // namespace patina::mvcc
