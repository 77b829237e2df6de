// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/store/faults.hpp>

#include <testkit/sim/swarm.hpp>

#include <algorithm>

namespace testkit::store {

namespace {

using namespace std::chrono_literals;
using patina::base::Random;

// One fault in a series. It has its own random stream, so that when the shrinker removes one fault,
// the others stay the same.
struct Episode {
  Episode(Deployment& store, const std::string& series, std::uint64_t nth)
      : random(store.world().stream(series + "/" + std::to_string(nth))),
        order(store.nodes()),
        is_on(store.run().allows(series, nth)) {
    for (std::size_t i = order.size() - 1; i > 0; --i)
      std::swap(order[i], order[random.below(i + 1)]);
    if (random.chance(2, 3))
      std::iter_swap(order.begin(), std::find(order.begin(), order.end(), store.last_replier()));
  }

  sim::Duration between(sim::Duration low, sim::Duration high) {
    return sim::Duration(random.between(low.count(), high.count()));
  }

  Random random;
  sim::Actors order;  // all nodes, often with the last one that replied at the front
  bool is_on;
};

void bring_up(sim::World& world, sim::ActorId node) {
  world.crash_at_write(node, 0);
  world.crash_at_sync(node, 0);
  world.restart(node);
}

// Ends a test with a minority of the nodes down for good. Without this, a store that keeps its data
// on a single node could pass by waiting for the faults to end.
void end_with_minority_down(Deployment& store) {
  if (!store.run().allows("last minority", 1)) return;
  step("all nodes are up and connected");
  store.expect_progress();
  step("a minority goes down for good, with the node that replied last");
  const sim::Actors& nodes = store.nodes();
  for (std::size_t i = 0; i < nodes.size() / 2; ++i)
    store.world().crash(nodes[(store.last_replier() - 1 + i) % nodes.size()]);
}

}  // namespace

void busy_clients(Deployment& store) {
  store.run_for(1s);
  store.run_busy_for(1s);
}

void lossy_network(Deployment& store) {
  step("messages are lost, duplicated and delayed");
  store.world().set_network({.loss_per_million = 100'000,
                             .duplicate_per_million = 100'000,
                             .slow_per_million = 50'000,
                             .slow_delay = 600ms});
  for (int i = 0; i < 4; ++i) store.run_for(2s);
  store.world().heal();
  end_with_minority_down(store);
}

void minority_down(Deployment& store) {
  step("one minority after the other is down");
  const sim::Actors& nodes = store.nodes();
  for (std::size_t first = 0; first < nodes.size(); ++first) {
    if (!store.run().allows("minority", first)) continue;
    for (const sim::ActorId node : nodes) store.world().restart(node);
    for (std::size_t i = 0; i < nodes.size() / 2; ++i)
      store.world().crash(nodes[(first + i) % nodes.size()]);
    store.expect_progress();
  }
  for (const sim::ActorId node : nodes) store.world().restart(node);
  end_with_minority_down(store);
}

void partitions(Deployment& store) {
  step("the network between the nodes is partitioned, again and again");
  for (std::uint64_t nth = 1; nth <= 6; ++nth) {
    Episode episode(store, "partition", nth);
    const auto any = static_cast<sim::Shape>(episode.random.below(sim::shapes_count));
    const sim::Shape shape = episode.random.chance(1, 2) ? sim::Shape::split : any;
    if (episode.is_on) sim::break_by(store.world(), shape, episode.order);
    store.run_for(episode.between(400ms, 2500ms));
    sim::reconnect(store.world(), store.nodes());
  }
  end_with_minority_down(store);
}

void power_failures(Deployment& store) {
  step("all nodes lose power, some during a write or a sync, and a majority restarts first");
  sim::World& world = store.world();
  for (std::uint64_t nth = 1; nth <= 3; ++nth) {
    Episode episode(store, "power", nth);
    if (!episode.is_on) continue;
    const sim::Actors majority(episode.order.begin() + std::ssize(episode.order) / 2,
                               episode.order.end());
    const std::uint64_t moment = episode.random.below(4);
    for (const sim::ActorId node : majority) {
      if (moment == 1) world.crash_at_write(node, 1);
      if (moment >= 2) world.crash_at_sync(node, 1);
    }
    world.run_for(episode.between(50ms, 200ms));
    for (const sim::ActorId node : store.nodes()) world.crash(node);
    for (const sim::ActorId node : majority) bring_up(world, node);
    store.expect_progress();
    for (const sim::ActorId node : store.nodes()) bring_up(world, node);
    store.run_for(300ms);
  }
  end_with_minority_down(store);
}

void mixed_faults(Deployment& store) {
  step("the seed chooses a mix of faults");
  const sim::SwarmLimits limits{.safety = 6s, .pace = 400ms, .disk_errors = false};
  const sim::Swarm swarm = sim::draw_swarm(store.run().seed(), limits);
  for (const auto& [name, value] : swarm.drawn) store.run().tell(name, value);
  sim::Nemesis nemesis(store.world(), swarm, store.nodes(), [&] { return store.last_replier(); });
  nemesis.begin();
  // The nemesis is a local variable, and the world has scheduled events that call it. So keep
  // running until the last of those events is over.
  store.run_for(limits.safety + 5 * limits.pace);
  end_with_minority_down(store);
}

}  // namespace testkit::store
