// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// new and delete while an execution runs: an arena, in which nothing is used twice. What is freed
// is filled with a pattern (under AddressSanitizer: poisoned), so that its use shows; what is left
// at the end is a leak.
//
// Interface:
//   reset_arena()          before each execution
//   is_in_arena(address)
//   live_count()           how many blocks are in use
//   live_blocks()          the same, and the oldest of them, which the first number tells
//   written_after_free()   the number of a freed block that somebody wrote to; 0 if there is none
//   arena_allocate(..)     for malloc and its kin, with arena_free and size_of_block
//   keep_reachable(value)  the block that this may point into is no leak, nor is what it points to
//   is_in_program(code)    and not in a shared library
// Blocks are numbered in the order in which they were made: the same in every run of a schedule.
// Thread rule: one thread of the system uses the arena; new and delete themselves are everybody's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

namespace testkit::explore {

void reset_arena();
bool is_in_arena(const void* address);

struct LiveBlocks {
  std::uint32_t count = 0;
  std::uint32_t first = 0;
  std::size_t first_size = 0;
  int first_thread = 0;
};
std::uint32_t live_count();
LiveBlocks live_blocks();
std::uint32_t written_after_free();

void* arena_allocate(std::size_t size, std::size_t alignment);  // null if there is no room
void arena_free(void* block, const void* caller);
std::size_t size_of_block(const void* block);
void keep_reachable(std::uintptr_t value);
bool is_in_program(const void* code);

}  // namespace testkit::explore
