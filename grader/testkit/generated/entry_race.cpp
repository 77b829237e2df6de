// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/blame.hpp>
#include <testkit/entry_race.hpp>
#include <testkit/work.hpp>

#include <sys/mman.h>
#include <unistd.h>

#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <new>
#include <thread>

namespace testkit {
namespace {

constexpr std::uint64_t blocks_max = 100;
constexpr int poll_us = 1000;
constexpr int polls_max = 500;

// The state of one race. It is in shared memory, because each race runs in a child process that an
// assertion ends, and the parent reads the state afterwards.
struct Race {
  std::atomic<bool> has_rival = false;
  std::atomic<bool> is_rival_inside = false;
  std::atomic<bool> is_last = false;
};

void start_rival(Race& race, const WayIn& enter) {
  if (race.has_rival.exchange(true)) return;
  std::thread([&] {
    enter([&] {
      race.is_rival_inside = true;
      for (;;) ::pause();
    });
  }).detach();
}

// Interrupts this thread's call of `enter` at basic block number `block`, and lets a rival thread
// call `enter` too. This function returns only if both threads were inside at once. With correct
// code, one of the threads fails an assertion instead, whatever the timing is.
void run_race(Race& race, const WayIn& enter, std::uint64_t block) {
  const std::function<void()> inside = [&] {
    race.is_last = race.is_last || !race.has_rival;
    start_rival(race, enter);
    while (!race.is_rival_inside) ::usleep(poll_us);
  };
  const auto let_rival_overtake = [&] {
    start_rival(race, enter);
    for (int polls = 0; polls < polls_max && !race.is_rival_inside; ++polls) ::usleep(poll_us);
    // If the rival has not got in by now, it must be waiting for a lock that this thread holds. It
    // would also have to wait if this thread were interrupted at a later block, so stop here.
    if (!race.is_rival_inside) race.is_last = true;
  };
  const auto go_in = [&] { enter(inside); };
  interrupt_at_block(block, go_in, let_rival_overtake);
}

}  // namespace

std::string ending_of_entry_race(const WayIn& enter) {
  void* const memory =
      ::mmap(nullptr, sizeof(Race), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) std::perror("mmap"), std::abort();
  Death death;
  for (std::uint64_t block = 1; block <= blocks_max; ++block) {
    Race& race = *new (memory) Race;
    death = death_of([&] { run_race(race, enter, block); });
    if (!death.asserted() || race.is_last) break;
  }
  ::munmap(memory, sizeof(Race));
  if (death.how == Death::How::returned) return "both threads were inside at the same time";
  return death.asserted() ? kAssertion : death.describe();
}

}  // namespace testkit
