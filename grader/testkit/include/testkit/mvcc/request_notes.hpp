// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Formats the requests and answers of tasks 4g to 4j for a failure report (testkit/noted_call.hpp).
// A Step consists of an answer and a batch of writes. Only the answer is shown here, because the
// test's Table already adds the batch to the report when it writes the batch.
// Thread rule: pure functions.
#pragma once

#include <patina/mvcc/requests.hpp>
#include <patina/mvcc/step.hpp>
#include <testkit/mvcc/note_words.hpp>

namespace testkit {

void write_note(NoteText& text, const patina::mvcc::Blocker& blocker);
void write_note(NoteText& text, const patina::mvcc::Hold& request);
void write_note(NoteText& text, const patina::mvcc::Hold::Answer& answer);
void write_note(NoteText& text, const patina::mvcc::Mutation& mutation);
void write_note(NoteText& text, const patina::mvcc::Prewrite& request);
void write_note(NoteText& text, const patina::mvcc::Prewrite::Answer& answer);
void write_note(NoteText& text, const patina::mvcc::CheckSecondaries& request);
void write_note(NoteText& text, const patina::mvcc::CheckSecondaries::Answer& answer);
void write_note(NoteText& text, const patina::mvcc::Scan& request);
void write_note(NoteText& text, const patina::mvcc::Scan::Row& row);
void write_note(NoteText& text, const patina::mvcc::Scan::Answer& answer);
void write_note(NoteText& text, const patina::mvcc::Collect& request);
void write_note(NoteText& text, const patina::mvcc::Collect::Answer& answer);

template <class Answer>
void write_note(NoteText& text, const patina::mvcc::Step<Answer>& step) {
  text.add(step.answer);
}

}  // namespace testkit
