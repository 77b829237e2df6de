// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ClientWorld: a store and its clients, each a process of the simulator that may crash by itself.
// The store keeps its rows in SQLite, on a disk that loses and tears what was not synced. A run
// that is told shows the transaction of each client, and the locks and versions of each key.
//
//   simulate([](sim::Run& run) {
//     ClientWorld world(run, direct_store());
//     const sim::ActorId anna = world.add_client();
//     world.does(anna, [](Client& client) { return puts(client, "x", "1"); });
//   });
//
// Interface:
//   ClientWorld world(run, open_store, options)     open_store makes the Service on the machine
//                                that it gets
//   world.add_client(life)       a client; after each start it does `life`, if there is one
//   world.does(client, task)     lets the client do a task, and time pass until it has ended.
//                                returns false if it has not: the client is down, or time is over
//   world.store()                the store's number, for faults of the world
//   world.locks()                how many keys are locked. REQUIRES: the store is up
//
// Is compiled only into test programs. Thread rule: one thread.
#pragma once

#include <patina/mvcc/client.hpp>
#include <testkit/machine/program.hpp>
#include <testkit/mvcc/remote.hpp>
#include <testkit/mvcc/shown_rows.hpp>
#include <testkit/sim/run.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace testkit::mvcc {

using namespace std::chrono_literals;

// What a store stands on.
struct StoreMachine {
  patina::Executor& executor;
  patina::storage::Engine& engine;
  patina::Offload& offload;
  patina::mvcc::TimeOfDay& clock;
};
using OpenStore = std::function<std::unique_ptr<patina::mvcc::Service>(const StoreMachine&)>;

// One request after the other, each answered at once.
OpenStore direct_store();

// What a client's tasks are given.
struct Client {
  sim::ActorId id;
  patina::mvcc::Service& service;
  patina::base::Random& random;
  patina::mvcc::TransactionOptions options;

  // As in its name, "client1": the store is the first actor.
  static std::uint32_t number_of(sim::ActorId id) { return id - 1; }
  std::uint32_t number() const { return number_of(id); }
};
using Life = std::function<patina::Task<>(Client&)>;

struct ClientWorldOptions {
  std::size_t places = 2;              // of keys: so that most transactions need both phases
  std::chrono::milliseconds ttl{300};  // of a client's locks
  std::chrono::milliseconds patience{10'000};
  std::chrono::milliseconds answer{100};  // after so long without one a request is lost
  bool repeats = false;                   // requests, long after they were answered
};

class ClientWorld {
 public:
  ClientWorld(sim::Run& run, OpenStore open, const ClientWorldOptions& options = {});
  ClientWorld(const ClientWorld&) = delete;
  ClientWorld& operator=(const ClientWorld&) = delete;
  // What the test has lent to its clients may go before the world does.
  ~ClientWorld();

  sim::ActorId add_client(Life life = {});

  bool does(sim::ActorId id, const Life& task, sim::Duration limit = 60s);
  // The same without waiting for the end, which `has_ended` will tell.
  bool begins(sim::ActorId id, const Life& task, const std::shared_ptr<bool>& has_ended);

  sim::Run& run() { return run_; }
  sim::World& world() { return run_.world(); }
  sim::ActorId store() const;
  int locks() const;

 private:
  // Lives as long as the world, whose factories hold it.
  struct Core;

  static sim::Lane lane_of(sim::Actor* actor);
  static patina::Task<> until_end(patina::Task<> task, std::shared_ptr<bool> has_ended);

  sim::Run& run_;
  const std::shared_ptr<Core> core_;
};

}  // namespace testkit::mvcc
