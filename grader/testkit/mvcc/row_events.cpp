// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/row_events.hpp>

#include <utility>

namespace testkit::mvcc {
namespace {

// Delayed events are numbered from here on, so that they never clash with note_event()'s numbers.
constexpr std::uint64_t delayed_number_min = std::uint64_t{1} << 63;

thread_local std::vector<Describe>* delayed_events = nullptr;

}  // namespace

std::uint64_t note_row_event(Describe describe) {
  if (delayed_events == nullptr) return note_event(std::move(describe));
  delayed_events->push_back(std::move(describe));
  return delayed_number_min + delayed_events->size();
}

bool is_newest_row_event(std::uint64_t number) {
  if (delayed_events == nullptr) return is_newest_event(number);
  return number == delayed_number_min + delayed_events->size();
}

DelayedRowEvents::DelayedRowEvents() { delayed_events = &events_; }

DelayedRowEvents::~DelayedRowEvents() {
  delayed_events = nullptr;
  for (Describe& describe : events_) note_event(std::move(describe));
}

}  // namespace testkit::mvcc
