// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Hooks for non-atomic memory accesses. Code that is compiled with -fsanitize=thread calls a hook
// at each access and each function call. The hooks' names come from gcc/sanitizer.def and LLVM's
// ThreadSanitizer.cpp. The compiler does not instrument memcpy and similar functions, so this file
// wraps them.
#include <cstring>

#include "../memory.hpp"
#include "../spinning.hpp"
#include "interpose.hpp"

using namespace testkit::explore;

namespace {

constexpr std::uint32_t call_depth_max = 256;  // deeper calls do not change Thread::context
std::uint32_t outer_contexts[threads_max][call_depth_max];

void announce(const void* place, std::size_t size, Act act, const void* caller) {
  note_plain_access(place, act == Act::write);
  use_memory(place, size, act, caller);
}

void announce_copy(void* target, const void* source, std::size_t size, const void* caller) {
  announce(source, size, Act::read, caller);
  announce(target, size, Act::write, caller);
}

}  // namespace

#define PATINA_ACCESS(name, size, act) \
  void __tsan_##name##size(void* at) { announce(at, size, Act::act, PATINA_CALLER); }
#define PATINA_ACCESSES(size)               \
  PATINA_ACCESS(read, size, read)           \
  PATINA_ACCESS(write, size, write)         \
  PATINA_ACCESS(unaligned_read, size, read) \
  PATINA_ACCESS(unaligned_write, size, write)

// Annotations tell ThreadSanitizer about synchronisation that it cannot see, mostly fences. The
// explorer ignores them: it models fences itself, and an annotation would hide a missing fence.
#define PATINA_IGNORED(name) \
  [[gnu::weak]] void name() {}

extern "C" {

PATINA_ACCESSES(1)
PATINA_ACCESSES(2)
PATINA_ACCESSES(4)
PATINA_ACCESSES(8)
PATINA_ACCESSES(16)

void __tsan_read_range(void* at, std::size_t size) { announce(at, size, Act::read, PATINA_CALLER); }
void __tsan_write_range(void* at, std::size_t size) {
  announce(at, size, Act::write, PATINA_CALLER);
}
void __tsan_vptr_read(void** at) { announce(at, sizeof *at, Act::read, PATINA_CALLER); }
// A destructor may store the vtable pointer that is already there. Such a store counts as a read.
void __tsan_vptr_update(void** at, void* value) {
  announce(at, sizeof *at, *at != value ? Act::write : Act::read, PATINA_CALLER);
}

void __tsan_func_entry(void* caller) {
  if (!is_explored_thread) return;
  Thread& thread = me();
  if (thread.call_depth++ >= call_depth_max) return;
  outer_contexts[world.current][thread.call_depth - 1] = thread.context;
  const auto code = static_cast<std::uint32_t>(reinterpret_cast<std::uintptr_t>(caller));
  thread.context = (thread.context ^ thread.context >> 15 ^ code) * 0x9e3779b1U;
}

void __tsan_func_exit() {
  if (is_explored_thread && --me().call_depth < call_depth_max)
    me().context = outer_contexts[world.current][me().call_depth];
}

void* __wrap_memcpy(void* target, const void* source, std::size_t size) {
  announce_copy(target, source, size, PATINA_CALLER);
  return std::memcpy(target, source, size);
}
void* __wrap_memmove(void* target, const void* source, std::size_t size) {
  announce_copy(target, source, size, PATINA_CALLER);
  return std::memmove(target, source, size);
}
void* __wrap_memset(void* target, int value, std::size_t size) {
  announce(target, size, Act::write, PATINA_CALLER);
  return std::memset(target, value, size);
}
int __wrap_memcmp(const void* a, const void* b, std::size_t size) {
  announce(a, size, Act::read, PATINA_CALLER);
  announce(b, size, Act::read, PATINA_CALLER);
  return std::memcmp(a, b, size);
}
std::size_t __wrap_strlen(const char* text) {
  const std::size_t size = std::strlen(text);
  announce(text, size + 1, Act::read, PATINA_CALLER);
  return size;
}
char* __wrap_strcpy(char* target, const char* source) {
  const std::size_t size = std::strlen(source) + 1;
  announce_copy(target, source, size, PATINA_CALLER);
  return static_cast<char*>(std::memcpy(target, source, size));
}

// Clang 16 and later call these hooks in place of memcpy, memmove and memset.
[[gnu::alias("__wrap_memcpy")]] void* __tsan_memcpy(void*, const void*, std::size_t);
[[gnu::alias("__wrap_memmove")]] void* __tsan_memmove(void*, const void*, std::size_t);
[[gnu::alias("__wrap_memset")]] void* __tsan_memset(void*, int, std::size_t);

PATINA_IGNORED(AnnotateHappensBefore)
PATINA_IGNORED(AnnotateHappensAfter)
PATINA_IGNORED(__tsan_acquire)
PATINA_IGNORED(__tsan_release)
PATINA_IGNORED(__tsan_mutex_create)
PATINA_IGNORED(__tsan_mutex_destroy)
PATINA_IGNORED(__tsan_mutex_pre_lock)
PATINA_IGNORED(__tsan_mutex_post_lock)
PATINA_IGNORED(__tsan_mutex_pre_unlock)
PATINA_IGNORED(__tsan_mutex_post_unlock)
PATINA_IGNORED(__tsan_mutex_pre_signal)
PATINA_IGNORED(__tsan_mutex_post_signal)

}  // extern "C"
