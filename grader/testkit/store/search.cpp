// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/store/search.hpp>

#include <testkit/store/faults.hpp>

#include "adversary.hpp"
#include "walk.hpp"
#include "walk_restarts.hpp"

namespace testkit::store {

namespace {

// For this many ordinary walks, the search takes one walk of contested restarts.
constexpr std::uint64_t walks_per_contested_walk = 12;

void take_walk(sim::Run& run, const Search& search, bool is_contested) {
  step("time plays no part: any message, timer or crash may come next");
  run.tell("nodes", std::to_string(search.nodes));
  Walk walk(run, search.nodes);
  if (const auto& decisions = run.world().only()) {
    for (const sim::Decision& decision : *decisions)
      if (decision.stream == WalkStep::stream) walk.take(WalkStep::decode(decision.nth));
  } else if (is_contested) {
    RestartEpisodes(walk, run.world().stream("adversary"), search.has_cas).play_contested();
  } else if (Dice(run.world().stream("kind of walk")).percent(odds::restart_walk)) {
    RestartEpisodes(walk, run.world().stream("adversary"), search.has_cas).play();
  } else {
    Adversary(walk, run.world().stream("adversary"), search.has_cas).play();
  }
  walk.clients().expect_linearizable();
}

}  // namespace

void search_store(const Search& search, std::source_location where) {
  // Check first that the store makes progress with a minority of the nodes down. Walks check only
  // safety, so a store that never answers, or that uses a single node, would pass them.
  const Workload workload{.has_cas = search.has_cas, .nodes = search.nodes};
  if (simulate_store(1, workload, minority_down, where).has_failed) return;

  sim::RunOptions options = sim::seeds(10);
  options.runs_per_seed = search.walks_per_seed;
  options.world.has_step_decisions = true;
  const auto ordinary = [&](sim::Run& run) { take_walk(run, search, false); };
  if (sim::simulate(options, ordinary, where).has_failed) return;
  options.runs_per_seed = 1 + search.walks_per_seed / walks_per_contested_walk;
  const auto contested = [&](sim::Run& run) { take_walk(run, search, true); };
  sim::simulate(options, contested, where);
}

}  // namespace testkit::store
