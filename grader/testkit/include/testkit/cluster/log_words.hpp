// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Formats the records of the shared log for the notes of a failure report (testkit/noted_call.hpp).
// Thread rule: pure functions.
#pragma once

#include <patina/cluster/log_record.hpp>
#include <testkit/noted_call.hpp>

#include <map>

namespace testkit {

void write_note(NoteText& text, const patina::raft::Entry& entry);  // "5@2": index 5, term 2
void write_note(NoteText& text, const patina::cluster::LogRecord& record);
void write_note(NoteText& text,
                const std::map<patina::cluster::GroupId, patina::raft::Restored>& groups);

}  // namespace testkit
