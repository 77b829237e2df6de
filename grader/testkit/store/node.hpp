// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Creates a simulated node of task 3k. The node runs the learner's Server from a fresh copy of the
// plugin (plugin_copy.hpp). In the simulated world, the nodes have the first actor ids, and the
// clients have the ids after those.
// Thread rule: one thread, and one world at a time.
#pragma once

#include <testkit/sim.hpp>

namespace testkit::store {

std::unique_ptr<sim::Actor> make_store_node(sim::Process& process, std::uint32_t nodes,
                                            std::uint32_t clients);

}  // namespace testkit::store
