// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/log_words.hpp>

#include <variant>

namespace testkit {
namespace {

void write_logged(NoteText& text, const patina::raft::HardState& hard) {
  text.add("term ", hard.term, " vote ", hard.vote, " commit ", hard.commit);
}

void write_logged(NoteText& text, const patina::raft::Entry& entry) { text.add("entry ", entry); }

void write_logged(NoteText& text, const patina::cluster::KeptSnapshot& kept) {
  if (kept.snapshot == nullptr)
    text.add("a snapshot that is null");
  else
    text.add("snapshot ", kept.snapshot->index, "@", kept.snapshot->term,
             kept.keeps_log ? " (keeps_log)" : " (not keeps_log)");
}

void write_logged(NoteText& text, const patina::raft::Restored& whole) {
  write_logged(text, whole.hard_state);
  if (whole.snapshot != nullptr)
    text.add(", snapshot ", whole.snapshot->index, "@", whole.snapshot->term);
  text.add(", entries ", whole.entries);
}

}  // namespace

void write_note(NoteText& text, const patina::raft::Entry& entry) {
  text.add(entry.index, "@", entry.term);
}

void write_note(NoteText& text, const patina::cluster::LogRecord& record) {
  text.add("group ", record.group, ": ");
  std::visit([&text](const auto& what) { write_logged(text, what); }, record.what);
}

void write_note(NoteText& text,
                const std::map<patina::cluster::GroupId, patina::raft::Restored>& groups) {
  std::size_t left = 6;
  text.add(groups.size(), groups.size() == 1 ? " group" : " groups");
  for (auto each = groups.begin(); each != groups.end() && left > 0; ++each, --left)
    write_logged(text.add("\n    group ", each->first, ": "), each->second);
}

}  // namespace testkit
