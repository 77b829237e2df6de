// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How lab 04's values read in a note (testkit/noted_call.hpp).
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

// As in a Table's rows: "20". A timestamp of the clock is its milliseconds and count: "3600000+2".
std::string row_time(patina::mvcc::Timestamp timestamp);

}  // namespace mvcc

}  // namespace testkit
