// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Replaces malloc and related functions. What the program allocates during an execution comes from
// the arena (the execution's own heap), as it does with operator new. The C library and other
// shared libraries still use the real heap, because they may keep their blocks after the execution.
#include <malloc.h>
#include <sys/mman.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "../heap.hpp"
#include "../memory.hpp"
#include "../words.hpp"
#include "interpose.hpp"

using namespace testkit::explore;

namespace {

void* block_for_test(std::size_t size, std::size_t alignment = alignof(std::max_align_t)) {
  const bool is_valid = alignment != 0 && (alignment & (alignment - 1)) == 0;
  return is_watched() && is_valid ? arena_allocate(size, alignment) : nullptr;
}

// Forgets the accesses to this block, because the C library may reuse it for any thread.
void give_back(void* block) {
  if (is_explored_thread && block != nullptr) forget_words(block, ::malloc_usable_size(block));
}

// Returns true iff the block is in the arena, or the code under test is the caller. If the code
// under test frees a block from before the execution, the block is not really freed. The explorer
// restores the old pointers to it after the execution, so it must stay valid.
bool is_tests(void* block, const void* caller) {
  return is_in_arena(block) || (is_watched() && is_in_program(caller));
}

}  // namespace

extern "C" {

void* __real_malloc(std::size_t);
void* __wrap_malloc(std::size_t size) {
  void* const block = block_for_test(size);
  return block != nullptr ? block : __real_malloc(size);
}

void* __real_calloc(std::size_t, std::size_t);
void* __wrap_calloc(std::size_t count, std::size_t each) {
  std::size_t size = 0;
  void* const block = __builtin_mul_overflow(count, each, &size) ? nullptr : block_for_test(size);
  return block != nullptr ? std::memset(block, 0, size) : __real_calloc(count, each);
}

void* __real_aligned_alloc(std::size_t, std::size_t);
void* __wrap_aligned_alloc(std::size_t alignment, std::size_t size) {
  void* const block = block_for_test(size, alignment);
  return block != nullptr ? block : __real_aligned_alloc(alignment, size);
}

int __real_posix_memalign(void**, std::size_t, std::size_t);
int __wrap_posix_memalign(void** result, std::size_t alignment, std::size_t size) {
  use_memory(result, sizeof *result, Act::write, PATINA_CALLER);
  void* const block = alignment >= sizeof(void*) ? block_for_test(size, alignment) : nullptr;
  if (block == nullptr) return __real_posix_memalign(result, alignment, size);
  *result = block;
  return 0;
}

void free(void* block) noexcept {
  if (block == nullptr) return;
  if (is_in_arena(block)) return arena_free(block, PATINA_CALLER);
  if (is_tests(block, PATINA_CALLER)) return;
  give_back(block);
  // PATINA_NEXT calls dlsym, which may call free() for its last error message. Avoid the recursion.
  static constinit thread_local bool is_inside = false;
  if (std::exchange(is_inside, true)) return;
  PATINA_NEXT(free)(block);
  is_inside = false;
}

void* realloc(void* block, std::size_t size) noexcept {
  if (!is_tests(block, PATINA_CALLER)) return give_back(block), PATINA_NEXT(realloc)(block, size);
  void* const moved = block != nullptr && size == 0 ? nullptr : __wrap_malloc(size);
  if (block == nullptr || (moved == nullptr && size != 0)) return moved;
  const bool is_new = is_in_arena(block);
  size = std::min(size, is_new ? size_of_block(block) : ::malloc_usable_size(block));
  use_memory(moved, size, Act::write, PATINA_CALLER);
  if (size > 0) std::memcpy(moved, block, size);
  if (is_new) arena_free(block, PATINA_CALLER);
  return moved;
}

int __real_munmap(void*, std::size_t);
int __wrap_munmap(void* memory, std::size_t size) {
  if (is_explored_thread) forget_words(memory, size);
  return __real_munmap(memory, size);
}

}  // extern "C"
