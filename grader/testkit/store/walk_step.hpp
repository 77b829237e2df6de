// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// WalkStep: one step of a walk (walk.hpp). Each step is encoded as an integer and recorded as a
// sim::Decision. So the list of a run's decisions is enough to replay the walk, and the simulator's
// shrinker can remove steps from that list.
// Thread rule: none.
#pragma once

#include <cstdint>
#include <string_view>

namespace testkit::store {

struct WalkStep {
  enum class Kind : std::uint8_t {
    deliver,        // delivers the nth message that step `source` sent to the actor
    tick,           // fires the timers that are due soon, as for a group commit
    time_out,       // fires timers until the node acts, skipping `nth` heartbeats
    fire_early,     // fires the node's nth timer before the others
    crash,          // crashes and restarts the node
    crash_at_sync,  // makes the node crash in its nth sync from now
    get,            // the client sends node `source` a get for the nth key
    put,
    cas,          // expects the last value that any client has seen
    chained_cas,  // expects the last value that any client has tried to write
    retry,        // resends the client's open cas
  };

  static constexpr std::string_view stream = "step";

  // A step with a higher `number` gets a higher code.
  std::uint64_t encode() const;
  static WalkStep decode(std::uint64_t code);

  Kind kind{};
  std::uint32_t actor = 0;
  std::uint32_t nth = 0;
  std::uint32_t source = 0;
  std::uint32_t number = 0;  // the position in the original walk; shrinking leaves gaps
};

}  // namespace testkit::store
