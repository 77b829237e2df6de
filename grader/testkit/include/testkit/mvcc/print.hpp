// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How a failed CHECK prints what lab 04 is about: "@20", "put 10 x", "blocked at a by lock put 10
// ...".
//
// The words are those of words.hpp.
// Thread rule: pure functions.
#pragma once

#include <patina/mvcc/client.hpp>
#include <patina/mvcc/requests.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/words.hpp>

#include <string>

namespace Catch {

#define TESTKIT_MVCC_PRINTS(type, expression)                                         \
  template <>                                                                         \
  struct StringMaker<type> {                                                          \
    static std::string convert(const type& value) { return std::string(expression); } \
  }

TESTKIT_MVCC_PRINTS(patina::mvcc::Timestamp, testkit::mvcc::in_full(value));
TESTKIT_MVCC_PRINTS(patina::mvcc::Lock, testkit::mvcc::in_full(value));
TESTKIT_MVCC_PRINTS(patina::mvcc::Blocker, testkit::mvcc::in_full(value));
TESTKIT_MVCC_PRINTS(patina::mvcc::Get::Answer, testkit::mvcc::in_full(value));
TESTKIT_MVCC_PRINTS(patina::mvcc::Scan::Row, testkit::mvcc::in_full(value));
TESTKIT_MVCC_PRINTS(patina::mvcc::Prewrite::Conflict, testkit::mvcc::in_full(value));
TESTKIT_MVCC_PRINTS(patina::mvcc::Prewrite::Answer, testkit::mvcc::in_full(value));
TESTKIT_MVCC_PRINTS(patina::mvcc::CheckSecondaries::State, testkit::mvcc::in_full(value));
TESTKIT_MVCC_PRINTS(patina::mvcc::CheckSecondaries::Answer,
                    testkit::mvcc::in_full(value.state) + " " +
                        testkit::mvcc::in_full(value.commit));
TESTKIT_MVCC_PRINTS(patina::mvcc::Record, testkit::mvcc::describe(value) +
                                              (value.short_value ? "" : " (no short value)"));
TESTKIT_MVCC_PRINTS(patina::mvcc::LockKind, name_of(value));
TESTKIT_MVCC_PRINTS(patina::mvcc::RecordKind, name_of(value));
#undef TESTKIT_MVCC_PRINTS

template <>
struct StringMaker<patina::mvcc::Commit::Outcome> {
  static std::string convert(patina::mvcc::Commit::Outcome outcome) {
    static constexpr const char* names[] = {"committed", "rolled_back", "too_early"};
    return names[static_cast<int>(outcome)];
  }
};

template <>
struct StringMaker<patina::mvcc::Hold::Outcome> {
  static std::string convert(patina::mvcc::Hold::Outcome outcome) {
    static constexpr const char* names[] = {"held", "blocked", "changed", "ended", "deadlock"};
    return names[static_cast<int>(outcome)];
  }
};

template <>
struct StringMaker<patina::mvcc::Hold::Wait> {
  static std::string convert(const patina::mvcc::Hold::Wait& wait) {
    return to_string(wait.waiter) + " waits for " + to_string(wait.holder) + " on " + wait.key;
  }
};

template <>
struct StringMaker<patina::mvcc::CheckStatus::State> {
  static std::string convert(patina::mvcc::CheckStatus::State state) {
    static constexpr const char* names[] = {"live", "committed", "rolled_back", "unknown"};
    return names[static_cast<int>(state)];
  }
};

template <>
struct StringMaker<patina::mvcc::TransactionOutcome::Kind> {
  static std::string convert(patina::mvcc::TransactionOutcome::Kind kind) {
    static constexpr const char* names[] = {"committed", "conflict", "undetermined"};
    return names[kind];
  }
};

}  // namespace Catch
