// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How the explorer searches, and for how long. This header is C++11.
//
// Interface: Options, and the enumerations Memory and Plan of its fields.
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
  Memory memory = Memory::weak;  // the strongest suspicion that the search may have
  // Plan::portfolio may spend up to half as much again as these two.
  std::uint64_t executions_max = 40000;
  std::uint64_t steps_total_max = 4000000;
  std::uint32_t steps_max = 10000;  // of one execution; a livelock if as many fair ones follow
  int preemptions_max = -1;         // Plan::exhaustive; -1: no bound
  int depth = 3;                    // Plan::pct
  int spurious_max = 1;             // wakeups and failures for no reason, an execution
  bool finds_leaks = true;
  bool is_quiet = false;  // the explorer's own tests: report nothing, just return it
  // A loop that repeats this many steps while no other thread runs counts as endless.
  std::uint32_t spins_max = 25000;
  // Suppressions. A data race on plain memory is ignored if a report would show one of its accesses
  // at such a place: "lockfree/queue.hpp:317", "lockfree/queue.hpp" or "boost/lockfree/".
  std::vector<std::string> accepted_races = {};
};

}  // namespace explore
}  // namespace testkit
