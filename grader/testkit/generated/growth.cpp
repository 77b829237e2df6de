// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/check.hpp>
#include <testkit/growth.hpp>
#include <testkit/heap_growth.hpp>
#include <testkit/notes.hpp>

#include <array>
#include <cstdlib>
#include <string>

extern "C" [[gnu::weak]] std::size_t __sanitizer_get_current_allocated_bytes();

namespace testkit {
namespace {

constexpr int first_rounds = 300;
constexpr std::int64_t growth_bytes_max = 8192;

// glibc counts the free blocks in a thread's cache (tcache) as in use. Filling the cache before
// each measurement makes that error the same every time.
void fill_malloc_cache() {
  for (std::size_t size = 24; size <= 1032; size += 16) {
    std::array<void* volatile, 32> blocks{};
    for (auto& block : blocks) block = std::malloc(size);
    for (void* block : blocks) std::free(block);
  }
}

std::int64_t live_bytes() {
  if (__sanitizer_get_current_allocated_bytes != nullptr)
    return static_cast<std::int64_t>(__sanitizer_get_current_allocated_bytes());
  fill_malloc_cache();
  return static_cast<std::int64_t>(detail::heap_bytes_in_use());
}

}  // namespace

void check_no_growth(std::string_view what, const std::function<void(int)>& round,
                     int bytes_per_round, std::source_location where) {
  step("again and again: " + std::string(what), where);
  const NotesPaused paused;
  const std::int64_t before = live_bytes();
  for (int i = 0; i < first_rounds; ++i) round(i);
  const std::int64_t early = live_bytes() - before;
  for (int i = first_rounds; i < 10 * first_rounds; ++i) round(i);
  const std::int64_t late = live_bytes() - before;
  const std::int64_t allowed = growth_bytes_max + std::int64_t{9} * first_rounds * bytes_per_round;
  if (late - early <= allowed) return ask_rule();
  step(std::to_string(early) + " bytes stay allocated after " + std::to_string(first_rounds) +
           " rounds, and " + std::to_string(late) + " after " + std::to_string(10 * first_rounds),
       where);
  step("compare the memory of: " + std::string(what), where);
  check(false, "the memory in use does not grow with the number of finished rounds", where);
}

}  // namespace testkit
