// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Simulates the online shop of task 5k on three complete nodes. Each node runs all the layers that
// the learner investigates (shop_layers.hpp), and some of the customers.
//
// Each function that advances simulated time ends the run as soon as a customer complains.
// Thread rule: one thread.
#pragma once

#include <testkit/cluster/nodes.hpp>
#include <testkit/cluster/shop_customers.hpp>
#include <testkit/sim/run.hpp>
#include <testkit/sim/swarm.hpp>

namespace testkit::oncall {

class ShopNode;

class Shop {
 public:
  Shop(sim::Run& run, const Layers& layers, Monitor& monitor);
  ~Shop();

  void serve(const Traffic& traffic, sim::Duration duration);
  // Like serve(), but nodes crash and pause, and the network fails.
  // REQUIRES: it is called at most once in a run.
  void serve_through_faults(const Traffic& traffic, sim::Duration duration);
  // Serves until `counter` has reached `count`, and returns what was counted meanwhile.
  Usage measure(const Traffic& traffic, int Usage::*counter, int count);
  // Checks that every node is running, and that every customer can load and save their cart.
  void expect_service();

  void set_disk_errors(std::uint32_t per_million);
  void cut_power();
  std::string why_stopped(sim::ActorId node) const;  // empty if it runs

 private:
  bool run_until(const std::function<bool()>& is_done, sim::Duration limit);

  sim::Run& run_;
  Customers customers_;
  cluster::Nodes<ShopNode> nodes_;
  std::optional<sim::Nemesis> nemesis_;
};

}  // namespace testkit::oncall
