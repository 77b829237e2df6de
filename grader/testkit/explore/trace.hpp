// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What an execution did, one event an operation: written down only in the last one, which is told.
//
// Interface:
//   note(event)       appends it and returns its number, from 1; returns 0 while nothing is traced
//   event_at(number)
//   note_callers()    who called the current thread's operation, before other threads go on
//   callers_of(thread)   where a thread was left, as testkit/stack.hpp writes it
// Thread rule: one thread of the system.
#pragma once

#include <testkit/arena.hpp>

#include "world.hpp"

namespace testkit::explore {

struct Event {
  int thread = 0;
  const char* name = "";     // "store"
  const char* kind = "";     // of object: "atomic", "mutex", "condition", "cell", "thread"
  std::uint32_t object = 0;  // its number within the kind, from 1
  std::string value;         // what was read or written
  const char* order = "";    // "acquire"
  Where where;
  std::uint32_t from = 0;   // the event whose value was read
  std::uint32_t syncs = 0;  // the event that this one synchronizes with
  std::string note;         // what else is to be said
  std::string callers = {};  // testkit/stack.hpp
};

// Of a thread that spins on, only the first steps are written down.
inline constexpr std::uint32_t traced_spins_max = 8;
inline bool is_deep_in_spin() { return world.spinner >= 0 && world.spins > traced_spins_max; }

void clear_trace();
const std::vector<Event>& trace();
Event& event_at(std::uint32_t number);
std::uint32_t add_event(Event event);
void note_callers();
const std::string& callers_of(int thread);

template <class Make>
[[gnu::cold, gnu::noinline]] std::uint32_t note_now(const Make& make) {
  const OutsideArena outside;
  return add_event(make());
}

// `make` returns the Event and is called only while events are written down. Where every step comes
// along, is_traced() is asked first, and `make` captures by copy: else what it captures is written
// to memory each time.
inline bool is_traced() { return __builtin_expect(static_cast<long>(world.is_tracing), 0) != 0; }
template <class Make>
[[gnu::always_inline]] inline std::uint32_t note(const Make& make) {
  return is_traced() ? note_now(make) : 0;
}
void append_value(std::uint32_t event, const std::string& text);

const char* name_of(Order order);

}  // namespace testkit::explore
