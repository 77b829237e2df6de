// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Notes an engine's lookups and writes as events for a failure report (testkit/notes.hpp).
//
// Interface:
//   note_row_event(describe), is_newest_row_event(number)   as note_event and is_newest_event
//   const DelayedRowEvents delayed;    these events are noted only at the end of the block
//
// The step that describes a request includes the answer, so the step is recorded only after the
// request has run. Delaying the request's lookups and writes makes the report list them under that
// step, and not under the step before.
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
