// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Deployment simulates the learner's key-value store (task 3k) with its clients. It treats the
// store as a black box, and observes only requests, network messages and disk operations.
//
// Interface:
//   simulate_store(seeds, workload, story)   for each seed: starts the store, runs the scenario
//                                            `story`, and then checks that the store makes progress
//   store.run_for(duration)                  runs the clients, then checks linearizability
//   store.expect_progress()                  checks that each client completes 5 requests in 10 s
//   store.measure()                          the costs per request while all clients are busy
// Thread rule: one thread.
#pragma once

#include <testkit/sim/shapes.hpp>
#include <testkit/store/clients.hpp>

namespace testkit::store {

struct Costs {
  double messages = 0;  // messages between nodes
  double bytes = 0;     // bytes in these messages and in disk writes
  double syncs = 0;
  double p99_ms = 0;
};

class Deployment final : private sim::Observer {
 public:
  Deployment(sim::Run& run, const Workload& workload);
  Deployment(const Deployment&) = delete;
  Deployment& operator=(const Deployment&) = delete;

  sim::Run& run() { return run_; }
  sim::World& world() { return run_.world(); }
  const sim::Actors& nodes() const { return nodes_; }
  sim::ActorId last_replier() const { return clients_.last_replier; }

  void run_for(sim::Duration duration);
  void run_busy_for(sim::Duration duration);
  void expect_progress();
  void audit();  // reads every key that was written
  Costs measure();

 private:
  void before(const sim::Event& event) override;
  void expect_linearizable();

  sim::Run& run_;
  Clients clients_;
  sim::Actors nodes_;
  Costs spent_;
};

sim::Result simulate_store(std::uint64_t seeds, const Workload& workload,
                           const std::function<void(Deployment&)>& story,
                           std::source_location where = std::source_location::current());

}  // namespace testkit::store
