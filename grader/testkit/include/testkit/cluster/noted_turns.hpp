// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NotedTurns wraps the learner's Turns (5c), so that a failure report shows its calls
// (testkit/noted_call.hpp).
// Thread rule: one thread.
#pragma once

#include <patina/cluster/turn.hpp>
#include <testkit/cluster/log_words.hpp>

#include <cstdint>
#include <vector>

namespace testkit {

inline void write_note(NoteText& text, const patina::cluster::GroupNode& member) {
  text.add("group ", member.group);
}

inline void write_note(NoteText& text, const patina::cluster::Outgoing& sent) {
  text.add("group ", sent.group, ": ").words += name_of(sent.message.type);
  text.add(" to ", sent.message.to);
}

inline void write_note(NoteText& text, const patina::cluster::Committed& work) {
  text.add("group ", work.group, ": entries ", work.entries);
  if (work.install != nullptr) text.add(" after snapshot ", work.install->index);
  for (const patina::raft::ReadState& read : work.reads) text.add(", read ", read.context);
}

inline void write_note(NoteText& text, const patina::cluster::Turn& turn) {
  text.add("turn ", turn.number, ", must_sync ", turn.must_sync, "\n    write ", turn.write,
           "\n    send ", turn.send, "\n    apply ", turn.apply);
}

namespace cluster {

class NotedTurns {
 public:
  patina::cluster::Turn take(const std::vector<patina::cluster::GroupNode>& groups) {
    return noted_call([&] { return turns_.take(groups); }, "take(", groups, ")");
  }
  std::vector<patina::cluster::Outgoing> synced(std::uint64_t number) {
    return noted_call([&] { return turns_.synced(number); }, "synced(turn ", number, ")");
  }

 private:
  patina::cluster::Turns turns_;
};

}  // namespace cluster
}  // namespace testkit
