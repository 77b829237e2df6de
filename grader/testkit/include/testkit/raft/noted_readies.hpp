// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's functions that handle Readies (3c, 3h), for tests that call them directly on
// a State. A report shows each call, and the State after the last one (testkit/noted_call.hpp).
// Thread rule: one thread.
#pragma once

#include <patina/raft/raft.hpp>
#include <testkit/noted_call.hpp>

#include <cstdint>

namespace testkit {

inline void write_note(NoteText& text, const patina::raft::Ready& ready) {
  text.add("Ready ", ready.number, ready.must_sync ? ", must_sync" : "");
  if (const auto& hard = ready.hard_state)
    text.add(", term ", hard->term, " vote ", hard->vote, " commit ", hard->commit);
  if (ready.snapshot != nullptr) text.add(", a snapshot of ", ready.snapshot->index);
  if (!ready.append.is_empty()) text.add(", append ", ready.append.first, "..", ready.append.last);
  if (!ready.committed.is_empty())
    text.add(", committed ", ready.committed.first, "..", ready.committed.last);
}

namespace noted_readies {

using patina::raft::State;

inline void note_bare_state(const State& state) {
  note_state("the State", [term = state.current_term, vote = state.voted_for,
                           commit = state.commit_index, base = state.log.base().index,
                           last = state.log.last_entry(), handed = state.handed_index,
                           unwritten = state.log.first_unwritten()] {
    NoteText text;
    text.add("the State: term ", term, ", vote ", vote, ", commit ", commit, "; its log is after ");
    text.add(base, ", up to index ", last.index, " of term ", last.term);
    return text.add("\n  handed_index ", handed, ", log.first_unwritten() ", unwritten).words;
  });
}

inline constexpr auto has_work = [](const State& state) {
  note_bare_state(state);
  return noted_call([&] { return patina::raft::has_work(state); }, "has_work(state)");
};

inline constexpr auto take_ready = [](State& state) {
  note_bare_state(state);
  return noted_call([&] { return patina::raft::take_ready(state); }, "take_ready(state)");
};

inline constexpr auto on_persisted = [](State& state, std::uint64_t number) {
  note_parts("on_persisted(state, Ready ", number, ")");
  patina::raft::on_persisted(state, number);
};

inline constexpr auto on_ready_taken = [](State& state, const patina::raft::Ready& ready) {
  note_parts("on_ready_taken(state, Ready ", ready.number, ") in term ", state.current_term);
  patina::raft::on_ready_taken(state, ready);
};

inline constexpr auto on_written = [](State& state, std::uint64_t number) {
  note_parts("on_written(state, Ready ", number, ")");
  patina::raft::on_written(state, number);
};

inline constexpr auto written_index = [](const State& state) {
  note_bare_state(state);
  return noted_call([&] { return patina::raft::written_index(state); }, "written_index(state)");
};

inline constexpr auto waits_for_disk = [](const State& state, const patina::raft::Message& sent) {
  note_bare_state(state);
  return noted_call([&] { return patina::raft::waits_for_disk(state, sent); },
                    "waits_for_disk(state, ", describe(sent), ")");
};

inline constexpr auto waits_for_write = [](const State& state, const patina::raft::Message& sent) {
  note_bare_state(state);
  return noted_call([&] { return patina::raft::waits_for_write(state, sent); },
                    "waits_for_write(state, ", describe(sent), ")");
};

}  // namespace noted_readies
}  // namespace testkit
