// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Lab 04's locks, records and values in words: "lock put 10 x".
//
// Interface: printable(bytes), short_text(value), long_text(word), describe(lock),
// describe(record), and in_full(value) for a failed check. Thread rule: pure functions.
#pragma once

#include <patina/mvcc/requests.hpp>

#include <string>
#include <string_view>

namespace testkit::mvcc {

// Bytes that are no printable ASCII as two digits: "a\00b".
std::string printable(std::string_view bytes);

// "x*300" for a long value of one character, so that a report stays readable.
std::string short_text(std::string_view value);

// The way back, for values that are written by hand.
std::string long_text(const std::string& word);

std::string describe(const patina::mvcc::Lock& lock);

std::string describe(const patina::mvcc::Record& record);

// With every field, so that two values that differ never read the same. A timestamp of the clock
// is its milliseconds and its count: "@3600000+2".
std::string in_full(patina::mvcc::Timestamp timestamp);
std::string in_full(const patina::mvcc::Lock& lock);
std::string in_full(const patina::mvcc::Blocker& blocker);
std::string in_full(const patina::mvcc::Get::Answer& answer);
std::string in_full(const patina::mvcc::Scan::Row& row);
std::string in_full(const patina::mvcc::Prewrite::Conflict& conflict);
std::string in_full(const patina::mvcc::Prewrite::Answer& answer);
std::string in_full(patina::mvcc::CheckSecondaries::State state);

}  // namespace testkit::mvcc
