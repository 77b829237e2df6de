// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The simulated customers of task 5k's shop. They see only its responses, and complain when a
// response is wrong. They use these keys:
//
//   cart/c7        only customer c7 writes it, with blind writes: "version 3 of c7's cart"
//   seats          the number of seats sold; a buyer reads it, adds one, and gets that seat
//   last-visitor   a hot key, which all customers write without reading it first
//
// Thread rule: one thread.
#pragma once

#include <testkit/cluster/shop_layers.hpp>
#include <testkit/cluster/shop_monitor.hpp>

#include <optional>
#include <set>

namespace testkit::oncall {

inline constexpr std::uint32_t customers_per_node = 3;

struct Traffic {
  bool is_congested = false;  // one answer to a Get in ten is late
  bool is_impatient = false;  // customers leave a page that loads slowly
  bool has_sale = false;      // they buy seats, and some take their time to pay
  bool is_read_only = false;
  bool is_hot_key_only = false;
};

// Statistics that the test collects itself, independently of the layers under test.
struct Usage {
  int reads = 0;
  int slow_reads = 0;
  int read_requests = 0;
  int hot_writes = 0;
  int hot_conflicts = 0;
  std::set<std::string> served;  // customers who have seen their cart and saved it again
};

// What all customers remember. It outlives the nodes in which they run.
struct Customers {
  struct Cart {
    int sent = 0;  // the number of versions that the customer has sent
    int saved = 0;
  };

  sim::World& world;
  Monitor& monitor;
  Traffic traffic{};
  Usage usage{};
  std::map<std::string, Cart> carts{};
  std::map<int, std::string> buyers{};     // by seat
  std::optional<std::string> complaint{};  // the first complaint of the run
};

// Runs one customer until the task is dropped. Customers are numbered from 1.
Task<void> go_shopping(Customers& all, std::uint32_t number, mvcc::Service& service,
                       Telemetry& telemetry);

}  // namespace testkit::oncall
