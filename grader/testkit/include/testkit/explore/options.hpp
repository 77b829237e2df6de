// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The options that control how the explorer searches, and for how long. This header must compile as
// C++11.
//
// Interface: the struct Options, and the enums Memory and Plan that it uses.
// Thread rule: plain values.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace testkit {
namespace explore {

enum class Memory { sequential, weak };
enum class Plan { portfolio, random, pct, exhaustive };

struct Options {
  Plan plan = Plan::portfolio;
  Memory memory = Memory::weak;  // the weakest memory model that the search may try
  // The budget of the search. Plan::portfolio may exceed these two limits by up to 50%.
  std::uint64_t executions_max = 40000;
  std::uint64_t steps_total_max = 4000000;
  // The limit for one execution. An execution that reaches it gets as many steps again under a fair
  // scheduler. If it still does not end, it counts as a livelock.
  std::uint32_t steps_max = 10000;
  int preemptions_max = -1;  // for Plan::exhaustive; -1 means no bound
  int depth = 3;             // for Plan::pct
  int spurious_max = 1;      // spurious wakeups and failures allowed per execution
  bool finds_leaks = true;
  bool is_quiet = false;  // for the explorer's own tests: return a failure, do not report it
  // A loop that repeats this many steps while no other thread runs counts as endless.
  std::uint32_t spins_max = 25000;
  // Suppressions. A data race on plain memory is ignored if the source location of either access,
  // as a report would show it, matches one of these patterns. Examples: "lockfree/queue.hpp:317",
  // "lockfree/queue.hpp" or "boost/lockfree/".
  std::vector<std::string> accepted_races = {};
};

}  // namespace explore
}  // namespace testkit
