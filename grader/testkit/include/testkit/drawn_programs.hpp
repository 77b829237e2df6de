// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs random programs of several threads under the explorer, each on a few schedules.
//
// Interface:
//   explore_programs({.count = 200, .length_max = 4}, play)
//       play(dice, length) is the body that the explorer runs. It draws one program, and gets the
//       same dice in each execution. explore_programs returns true iff all programs pass.
//   begin_operation(reach, "send", user)   in the body: records a step with the thread and the
//                                          operation, and counts it in `reach` for user.kinds()
//   run_together(users)                    in the body: user.run() for each, in its own thread
//
// Short programs come first, so the one that fails is short. All choices come from seed().
// Thread rule: as for explore(). One thread runs at a time, so a model needs no lock.
#pragma once

#include <testkit/arena.hpp>
#include <testkit/channel.hpp>
#include <testkit/explore.hpp>
#include <testkit/explore/thread.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <cstddef>
#include <cstdint>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

namespace testkit {

struct DrawnPrograms {
  std::size_t count;
  std::size_t length_max;
  std::uint64_t executions_each = 8;
  explore::Memory memory = explore::Memory::weak;
  // Once the executions of one program have taken this many steps in total, no more are started.
  // Code that spins reaches the limit quickly.
  std::uint64_t steps_each_max = 4'000'000;
  // These two are as in explore::Options.
  int spurious_max = 1;
  std::uint32_t spins_max = explore::Options().spins_max;
  // If true, a livelock makes explore_programs return false, but does not fail the test.
  bool tolerates_livelock = false;
};

inline bool explore_programs(const DrawnPrograms& programs, void (*play)(Dice, std::size_t),
                             std::source_location where = std::source_location::current()) {
  const explore::Options options{.plan = explore::Plan::random,
                                 .memory = programs.memory,
                                 .executions_max = programs.executions_each,
                                 .steps_total_max = programs.steps_each_max,
                                 .spurious_max = programs.spurious_max,
                                 .spins_max = programs.spins_max};
  explore::Options quiet = options;
  quiet.is_quiet = true;
  Dice dice(seed());
  for (std::size_t i = 0; i < programs.count; ++i) {
    const std::size_t length = 1 + i * programs.length_max / programs.count;
    const std::uint64_t drawn = dice.next();
    const auto body = [&] { play(Dice(drawn), length); };
    if (programs.tolerates_livelock) {
      const explore::Kind found = explore::explore(quiet, body, where).failure.kind;
      if (found == explore::Kind::none) continue;
      if (found == explore::Kind::livelock) return false;
    }
    if (explore::explore(options, body, where).has_failed()) return false;
  }
  return true;
}

template <class User>
void begin_operation(const Reach& reach, std::string_view operation, const User& user,
                     std::source_location where = std::source_location::current()) {
  step(numbered("thread ", explore::this_thread_id()).append(": ").append(operation), where);
  const OutsideArena outside;  // The counts outlive the execution.
  reach.count(operation, user);
}

template <class Users>
void run_together(Users& users) {
  std::vector<patina::rt::thread> threads;
  for (std::size_t i = 1; i < users.size(); ++i)
    threads.emplace_back([&user = users[i]] { user.run(); });
  users[0].run();
  for (patina::rt::thread& thread : threads) thread.join();
}

}  // namespace testkit
