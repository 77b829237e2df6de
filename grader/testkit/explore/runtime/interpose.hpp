// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The files of this folder take the place of ThreadSanitizer's runtime, and stand in for the C
// library's calls on threads, time and memory. Only patina::explorer has them; the labs do not.
//
// A function is either defined under its own name, so that shared libraries reach it too, or as
// __wrap_NAME for the linker's --wrap, so that only the program does (grader/cmake/library.cmake).
// Each one passes the call on unless the caller is part of an explored test.
//
// Interface:
//   PATINA_NEXT(name)   the function that this program's definition hides
//   PATINA_CALLER       the instruction that called the enclosing function
//   note_caller(code)   the next operation is made there
// Thread rule: the functions are called from every thread of the system.
#pragma once

#include <atomic>

#include "../world.hpp"

// The explorer's own copying is no part of a test. glibc renames its calls in the same way.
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

// Its static needs no guard: guards are replaced, too.
#define PATINA_NEXT_AS(Type, name)                                            \
  [] {                                                                        \
    static constinit std::atomic<void*> found = nullptr;                      \
    return reinterpret_cast<Type>(::testkit::explore::next_of(found, #name)); \
  }()
#define PATINA_NEXT(name) PATINA_NEXT_AS(decltype(&::name), name)
#define PATINA_CALLER __builtin_return_address(0)
