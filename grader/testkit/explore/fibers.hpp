// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Fibers: stacks, the switch between them, and what has to be carried over by hand.
//
// Interface:
//   clean_stacks()          between two executions: there are stacks, and nothing is left on them
//   prepare_fiber(thread)   the thread begins at its entry
//   turn_to(thread)         another thread is the current one now, and a jump takes us to it
//   enter_first()           from home to the first thread; returns at the end of the execution
//   is_on_a_stack(address)  of a fiber
// A fiber that did not come to its end is never unwound.
//
// Carried over at a switch: the exceptions that are being handled, and what AddressSanitizer knows
// about stacks, if it is there.
//
// Thread rule: one thread of the system.
#pragma once

#include "world.hpp"

extern "C" {
[[gnu::weak]] void __sanitizer_start_switch_fiber(void** save, const void* bottom, size_t size);
[[gnu::weak]] void __asan_unpoison_memory_region(const volatile void* from, size_t size);
}

namespace testkit::explore {

extern Stack home_stack;
inline constexpr std::size_t page = 4096;
inline constexpr std::size_t stack_size = 256 * 1024;  // touched pages alone cost memory

// Each stack begins some cache lines below the one before: at the same place of their pages they
// would push each other out of the cache.
inline constexpr std::size_t stacks_apart = 11 * 64;
static_assert(threads_max * stacks_apart < 3 * page);
static_assert(next_room_size <= stacks_apart);  // it begins where the first frame ends

extern Exceptions* const exceptions;  // of this thread of the system

bool is_on_a_stack(const void* address);

// Makes the thread-local storage of another thread of the system that of the caller (x86-64).
void set_thread_pointer(void* pointer);

// Memory at the same address in every run, if the system agrees: tests may hash addresses.
enum class Region : std::uintptr_t { arena, stacks, storage };
void* map_region(Region region, std::size_t offset, std::size_t size);

void clean_stacks();
[[noreturn]] void enter();

inline void prepare_fiber(Thread& thread) {
  thread.place = begin<enter>(thread.stack.top, thread.stack.room);
}

// The same turn, and AddressSanitizer is told of it. Called last: whoever calls it has nothing to
// keep, and is spared to save registers where there is no sanitizer.
Turn turn_watched(Thread& from, Thread& next);

[[gnu::always_inline]] inline Turn turn_to(int thread) {
  Thread& from = me();
  Thread& next = world.threads[thread];
  from.exceptions = *exceptions;
  *exceptions = next.exceptions;
  world.current = thread;
  world.self = &next;
  if (next.thread_pointer != nullptr) [[unlikely]]
    set_thread_pointer(next.thread_pointer);
  if (__sanitizer_start_switch_fiber != nullptr) [[unlikely]]
    return turn_watched(from, next);
  return {&from.place, &next.place};
}

// Inline for the reason that testkit/explore/turn.hpp gives.
[[gnu::always_inline]] inline void enter_first() {
  const Exceptions kept = *exceptions;
  *exceptions = {};
  if (__sanitizer_start_switch_fiber != nullptr)
    __sanitizer_start_switch_fiber(&home_stack.fake_stack, me().stack.bottom, stack_size);
  jump(world.home, me().place);
  if (__sanitizer_finish_switch_fiber != nullptr)
    __sanitizer_finish_switch_fiber(home_stack.fake_stack, nullptr, nullptr);
  *exceptions = kept;
}

}  // namespace testkit::explore
