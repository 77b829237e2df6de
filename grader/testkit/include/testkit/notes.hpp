// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Notes are background information on a failure, which a report shows under "In detail". Unlike
// steps, notes are sent to the grader only when a check fails, and are not stored in a capsule, the
// file from which a failure is replayed (docs/decisions/0088-fixtures-note-their-state.md).
//
// Interface:
//   add_note(line)             adds a line of text, from any thread. The last 20 such lines are
//                              shown at the top of the notes
//   clear_notes()              forgets those lines
//   note_state(of, describe)   records a fixture's state, in place of the last state named `of`
//   note_event(describe)       records an event, such as a call or a write, and returns its number
//   is_newest_event(number)    true iff no step and no other event has followed this event
//   keeps_notes()              false if states and events would be dropped; then do not prepare any
//   NotesPaused                drops states and events while it lives, for a test that measures
//                              work or memory
//
// A `describe` function must own the data that it reads, because its fixture may be moved or
// destroyed first. It runs only after a failure, and in a child process. So it can call an
// unimplemented function (a stub), crash or hang without changing the verdict. Nothing is noted
// under the explorer or the simulator, which have their own traces.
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

// These functions are for the test runner, and for the code that reports a step or a failure.
void begin_notes();          // a test starts on this thread, with no notes so far
void note_step(int number);  // later events belong to this step
std::string take_notes();    // the lines, the states and the events, each with the newest first
void send_notes();           // sends only at the first failure, the one that a report shows

}  // namespace testkit
