// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Background for a failure, which a report shows under "In detail". Unlike steps, notes cost no
// record until a check fails, and are no events of a capsule
// (docs/decisions/0088-fixtures-note-their-state.md).
//
// Interface:
//   add_note(line)             the last 20 are kept, and come first. Any thread may add one
//   clear_notes()              forgets those lines
//   note_state(of, describe)   how a fixture is now. It replaces the last state with this name
//   note_event(describe)       what has happened: a message, a call, a write. Returns its number
//   is_newest_event(number)    has no step and no other event come since?
//   keeps_notes()              false if states and events would be dropped: then prepare none
//   NotesPaused                drops them while it lives, for a test that counts work or memory
//
// A `describe` owns what it reads, so its fixture may move or end. It runs only after a failure,
// and in a child process: it may call a stub, crash or hang, and the verdict stays.
// Nothing is noted under the explorer or the simulator, which tell their own story.
// Thread rule: states and events are kept only for the thread that runs the test.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace testkit {

using Describe = std::function<std::string()>;  // one line or several

void add_note(std::string line);
void clear_notes();

bool keeps_notes();
void note_state(std::string_view of, Describe describe);
std::uint64_t note_event(Describe describe);
std::uint64_t note_event(std::string text);
bool is_newest_event(std::uint64_t number);

class NotesPaused {
 public:
  NotesPaused();
  ~NotesPaused();
  NotesPaused(const NotesPaused&) = delete;
  NotesPaused& operator=(const NotesPaused&) = delete;

 private:
  bool was_kept_;
};

// Used by the runner, and by whoever reports a step or a failure.
void begin_notes();          // this thread runs a test, of which nothing is noted yet
void note_step(int number);  // later events belong to this step
std::string take_notes();    // the lines, the states and the events, each with the newest first
void send_notes();           // only for the first failure, which is the one that a report tells

}  // namespace testkit
