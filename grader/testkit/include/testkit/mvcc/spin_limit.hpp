// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// limit_spinning(world, wire) ends a test whose client keeps repeating requests while no time
// passes. This happens if a reader has resolved a lock, but finds the lock still there at each
// retry. The report then shows these requests instead of a timeout. The function sets
// wire.on_arrival.
// Thread rule: one thread.
#pragma once

#include <testkit/catch.hpp>
#include <testkit/mvcc/mvcc_world.hpp>

namespace testkit {

inline void limit_spinning(MvccWorld& world, Wire& wire) {
  static constexpr int requests_max = 1000;
  wire.on_arrival = [&world, last = world.now(), requests_without_pause = 0](
                        const Wire::Request&, const Wire::Answer&) mutable {
    if (last != world.now()) requests_without_pause = 0;
    last = world.now();
    if (++requests_without_pause < requests_max) return;
    step("the client repeats its requests without end: does a lock stay that it has resolved?");
    REQUIRE(requests_without_pause < requests_max);
  };
}

}  // namespace testkit
