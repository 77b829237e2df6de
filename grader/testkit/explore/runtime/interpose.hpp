// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The files of this folder replace ThreadSanitizer's runtime, and the C library's functions for
// threads, time and memory. Only the target patina::explorer links them; the labs do not.
//
// A function is replaced in one of two ways. If it is defined under its own name, calls from shared
// libraries are intercepted too. If it is defined as __wrap_NAME for the linker's --wrap, only the
// program's own calls are intercepted (grader/cmake/library.cmake). Each replacement forwards to
// the real function unless the caller is part of an explored test.
//
// Interface:
//   PATINA_NEXT(name)   the real function, which this program's definition hides
//   PATINA_CALLER       the instruction that called the enclosing function
//   note_caller(code)   records `code` as the place of the thread's next operation
// Thread rule: the functions are called from every OS thread.
#pragma once

#include <atomic>

#include "../world.hpp"

// The explorer itself calls memcpy and the other functions below. Those calls must not count as
// memory accesses of the test, so they are redirected to the real, unwrapped functions. glibc
// renames its internal calls in the same way.
asm("memcpy = __real_memcpy\n"
    "memmove = __real_memmove\n"
    "memset = __real_memset\n"
    "memcmp = __real_memcmp\n"
    "strlen = __real_strlen");

namespace testkit::explore {

void* find_next(const char* name);

inline void* next_of(std::atomic<void*>& found, const char* name) {
  if (found.load(std::memory_order_relaxed) == nullptr)
    found.store(find_next(name), std::memory_order_relaxed);
  return found.load(std::memory_order_relaxed);
}

inline void note_caller(const void* code) {
  me().site = static_cast<std::uint32_t>(reinterpret_cast<std::uintptr_t>(code));
}

}  // namespace testkit::explore

// `found` is constinit, so it needs no guard. That matters because this runtime also replaces the
// guard functions of local statics (__cxa_guard_acquire).
#define PATINA_NEXT_AS(Type, name)                                            \
  [] {                                                                        \
    static constinit std::atomic<void*> found = nullptr;                      \
    return reinterpret_cast<Type>(::testkit::explore::next_of(found, #name)); \
  }()
#define PATINA_NEXT(name) PATINA_NEXT_AS(decltype(&::name), name)
#define PATINA_CALLER __builtin_return_address(0)
