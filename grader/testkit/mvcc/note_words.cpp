// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/note_words.hpp>

#include <testkit/mvcc/words.hpp>

namespace testkit {

std::string mvcc::row_time(patina::mvcc::Timestamp timestamp) {
  return in_full(timestamp).substr(timestamp == patina::mvcc::newest ? 0 : 1);
}

void write_note(NoteText& text, const patina::mvcc::Timestamp& timestamp) {
  text.words += mvcc::in_full(timestamp);
}

// The learner's decoder may have produced an invalid kind, which is printed as a number.
void write_note(NoteText& text, const patina::mvcc::Lock& lock) {
  if (lock.kind == patina::mvcc::LockKind::put || lock.kind == patina::mvcc::LockKind::erase)
    text.add("lock ").words += name_of(lock.kind);
  else
    text.add("a lock of kind ", static_cast<int>(lock.kind));
  text.words += " " + mvcc::row_time(lock.start);
  if (lock.short_value) text.add(" ", *lock.short_value);
  text.add(" (primary ", lock.primary, ", ttl_ms ", lock.ttl_ms, ", min_commit ");
  text.words += mvcc::row_time(lock.min_commit);
  if (lock.secondaries) text.add(", secondaries ", *lock.secondaries);
  text.add(")");
}

void write_note(NoteText& text, const patina::mvcc::Record& record) {
  if (record.kind <= patina::mvcc::RecordKind::rollback)
    text.words += name_of(record.kind);
  else
    text.add("a record of kind ", static_cast<int>(record.kind));
  text.words += " " + mvcc::row_time(record.start);
  if (record.short_value) text.add(" ", *record.short_value);
}

void write_note(NoteText& text, const patina::mvcc::Hold::Wait& wait) {
  text.add(wait.waiter.value(), " waits for ", wait.holder.value(), " on ", wait.key);
}

}  // namespace testkit
