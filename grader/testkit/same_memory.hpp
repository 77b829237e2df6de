// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Gives a test the same memory in every run, so that code which reads freed or uninitialised memory
// gets the same verdict each time (decision 0102). Only the runner includes this file.
//
// Interface: with_same_memory(body) calls `body` on a clean stack at a fixed address. The heap is
// prepared before its first allocation, by a function in .preinit_array.
//
// The grader also turns off address randomisation, but most containers refuse that. The stack and
// the low 32 bits of the heap's addresses are then still the same. A program that has a sanitizer,
// or that was started by hand, is left as it is.
// Thread rule: the main thread, before it starts another.
#pragma once

#include <link.h>
#include <sys/mman.h>
#include <ucontext.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <cstring>

extern "C" {
[[gnu::weak]] void __asan_init();
[[gnu::weak]] void __tsan_init();
}

namespace testkit::detail {

constexpr std::uintptr_t mebibyte = std::uintptr_t{1} << 20;
// Arbitrary, but not small: a stray pointer or count must not look like a plausible number.
constexpr std::uint32_t low_address_bits = 0x6b5d'0000;
constexpr std::uintptr_t fixed_malloc_key = 0x5c3a'96e1'47b2'd86f;
constexpr std::uintptr_t fixed_canary = 0x71d4'2b98'6ec5'a300;

inline bool has_sanitizer() { return __asan_init != nullptr || __tsan_init != nullptr; }

// Moves the program break, where malloc's heap will begin. The skipped pages are unmapped step by
// step, because a small machine would not commit 4 GiB at once.
inline void place_heap() {
  constexpr std::uintptr_t page_max = 0x1'0000;
  const auto end = [] { return reinterpret_cast<std::uintptr_t>(::sbrk(0)); };
  const auto grow = [&](std::uintptr_t bytes) {
    return ::brk(reinterpret_cast<void*>(end() + bytes)) == 0;
  };
  if (!grow(-end() % page_max)) return;
  while (const auto left = static_cast<std::uint32_t>(low_address_bits - end())) {
    const std::uintptr_t step = std::min<std::uintptr_t>(left, 256 * mebibyte);
    if (!grow(step)) return;
    ::munmap(reinterpret_cast<void*>(end() - step), step);
  }
}

inline int replace_key_in_libc(dl_phdr_info* library, std::size_t, void* key) {
  if (std::strstr(library->dlpi_name, "/libc.so") == nullptr) return 0;
  for (int i = 0; i < library->dlpi_phnum; ++i) {
    const auto& part = library->dlpi_phdr[i];
    if (part.p_type != PT_LOAD || (part.p_flags & PF_W) == 0) continue;
    auto* const words =
        reinterpret_cast<std::uintptr_t*>((library->dlpi_addr + part.p_vaddr) & -sizeof key);
    std::replace(words, words + part.p_memsz / sizeof key, *static_cast<std::uintptr_t*>(key),
                 fixed_malloc_key);
  }
  return 1;
}

// From version 2.34 on, glibc writes a random number into the second word of a freed block, to
// detect a double free (tcache_key in malloc/malloc.c). It has no setting for that number, so the
// variable is found by its value.
inline void fix_malloc_key() {
  constexpr std::size_t size = 2 * sizeof(std::uintptr_t);
  void* volatile const block = std::malloc(size);
  std::free(block);
  std::uintptr_t key = static_cast<const std::uintptr_t*>(block)[1];
  void* const again = std::malloc(size);  // so that no block keeps the old key
  if (key != 0) ::dl_iterate_phdr(replace_key_in_libc, &key);
  std::free(again);
}

inline void prepare_heap(int count, char** arguments, char**) {
  if (count != 2 || std::strncmp(arguments[1], "--channel=", 10) != 0 || has_sanitizer()) return;
  place_heap();
  fix_malloc_key();
}

[[gnu::section(".preinit_array"), gnu::used]] static auto* heap_preparation = prepare_heap;

// The system's libraries leave their random stack canary in each frame. Returns the former canary.
// On arm64 it is in read-only memory, and stays random.
inline std::uintptr_t exchange_canary(std::uintptr_t canary) {
#ifdef __x86_64__
  asm volatile("xchg %0, %%fs:0x28" : "+r"(canary) : : "memory");
#endif
  return canary;
}

// The process's own stack holds the nonce and leftovers of the loader. Its position depends on the
// length of the paths in the environment, and its size on the user's ulimit.
inline void with_same_memory(void (*body)()) {
  if (has_sanitizer()) return body();
  constexpr std::uintptr_t guard_bytes = mebibyte;
  constexpr std::uintptr_t stack_bytes = 8 * mebibyte;
  void* const wish = reinterpret_cast<void*>(std::uintptr_t{0x6800'0000'0000} + low_address_bits);
  void* const memory = ::mmap(wish, guard_bytes + stack_bytes, PROT_READ | PROT_WRITE,
                              MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK, -1, 0);
  if (memory == MAP_FAILED) std::abort();
  ::mprotect(memory, guard_bytes, PROT_NONE);
  ucontext_t caller{};
  ucontext_t callee{};
  ::getcontext(&callee);
  callee.uc_stack.ss_sp = static_cast<char*>(memory) + guard_bytes;
  callee.uc_stack.ss_size = stack_bytes;
  callee.uc_link = &caller;
  ::makecontext(&callee, body, 0);
  const std::uintptr_t canary = exchange_canary(fixed_canary);
  ::swapcontext(&caller, &callee);
  exchange_canary(canary);
}

}  // namespace testkit::detail
