// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Formats lab 04's values for the notes of a failure report (testkit/noted_call.hpp).
// Thread rule: pure functions.
#pragma once

#include <patina/mvcc/requests.hpp>
#include <testkit/noted_call.hpp>

namespace testkit {

void write_note(NoteText& text, const patina::mvcc::Timestamp& timestamp);
void write_note(NoteText& text, const patina::mvcc::Lock& lock);
void write_note(NoteText& text, const patina::mvcc::Record& record);
void write_note(NoteText& text, const patina::mvcc::Hold::Wait& wait);

namespace mvcc {

// Formats a timestamp as a Table's rows do, such as "20". A timestamp that comes from the clock is
// shown as its milliseconds and its logical counter, such as "3600000+2".
std::string row_time(patina::mvcc::Timestamp timestamp);

}  // namespace mvcc

}  // namespace testkit
