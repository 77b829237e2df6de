// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3k: searches for executions that violate safety. The search ignores how long timers and
// messages take, so a store cannot hide a bug behind well-chosen timeouts.
//
// It takes many short random walks. In each step of a walk any message may arrive, any timer may
// fire, and any node may crash. The clients' history has to be linearizable. A failing walk is
// shrunk and replayed like any simulated run. The search has ten seeds, unless --seeds says more.
// Thread rule: one thread.
#pragma once

#include <cstdint>
#include <source_location>

namespace testkit::store {

struct Search {
  bool has_cas = false;
  std::uint32_t nodes = 3;
  std::uint64_t walks_per_seed = 1;
};

void search_store(const Search& search,
                  std::source_location where = std::source_location::current());

}  // namespace testkit::store
