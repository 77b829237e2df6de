// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The events of an engine's rows, which are its lookups and writes (testkit/notes.hpp).
//
// Interface:
//   note_row_event(describe), is_newest_row_event(number)   as note_event and is_newest_event
//   const DelayedRowEvents delayed;    these events are noted only at the end of the block
//
// The step that tells a request also tells its answer, so it is taken after the request has run.
// The delay gives the request's lookups and writes the number of that step.
// Thread rule: that of testkit/notes.hpp. Delays do not nest.
#pragma once

#include <testkit/notes.hpp>

#include <cstdint>
#include <vector>

namespace testkit::mvcc {

std::uint64_t note_row_event(Describe describe);
bool is_newest_row_event(std::uint64_t number);

class DelayedRowEvents {
 public:
  DelayedRowEvents();
  ~DelayedRowEvents();
  DelayedRowEvents(const DelayedRowEvents&) = delete;
  DelayedRowEvents& operator=(const DelayedRowEvents&) = delete;

 private:
  std::vector<Describe> events_;
};

}  // namespace testkit::mvcc
