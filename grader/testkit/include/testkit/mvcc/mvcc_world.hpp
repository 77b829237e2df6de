// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wire: a Service that sits between a transaction client and its store, and injects faults.
//
// Interface:
//   Wire wire(store);                    passes requests on, and notes them in wire.requests()
//   wire.on_request = [](const Request&, int number) { return Wire::lose_answer; };
//   wire.is_divided                      acts as if each key were on its own node (the default): a
//                                        Prewrite arrives key by key, and never commits in one
//                                        phase
//   wire.deliver_late()                  the requests that were held back arrive now
//   Wire::Died                           an exception that simulates a crash of the client: it
//                                        destroys the client's coroutines as it propagates
//   MvccWorld                            a store in memory, its Wire, and an executor in virtual
//                                        time
//   TracedWorld                          the same, and the requests on its Wire are steps of the
//                                        test, so that a report shows what the client has sent
//
// Thread rule: one thread.
#pragma once

#include <patina/base/unexpected.hpp>
#include <patina/executor.hpp>
#include <patina/mvcc/direct_store.hpp>
#include <patina/timer.hpp>
#include <testkit/mvcc/noted_engine.hpp>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace testkit {

class Wire final : public patina::mvcc::Service {
 public:
  using Request = patina::mvcc::Request;
  using Answer = patina::mvcc::Answer;
  using Unreachable = patina::mvcc::Unreachable;
  template <class T>
  using Served = patina::Result<T, Unreachable>;

  enum Fate {
    arrives,
    lose_request,
    lose_answer,
    hold_back,       // no answer; the request arrives at deliver_late()
    arrive_twice,    // the client gets the second answer
    arrive_in_part,  // no answer; one key of a Prewrite arrives now, and the rest is held back
    die,             // the client crashes before it sends this request
  };
  struct Died {};

  explicit Wire(patina::mvcc::DirectStore& store);
  ~Wire() override;

  // Chooses the fate of each request. `number` counts the requests on this Wire, from 0.
  std::function<Fate(const Request&, int number)> on_request;
  bool is_divided = true;
  std::chrono::milliseconds delay{0};  // from the request to its answer
  bool is_cut = false;                 // requests for a timestamp fail
  bool is_traced = false;              // requests and their answers become steps of the test
  // Called when a request reaches the store, even if the request was held back first.
  std::function<void(const Request&, const Answer&)> on_arrival;

  patina::Task<Served<patina::mvcc::Timestamp>> timestamp() override;

  patina::Task<Served<Answer>> call(Request request) override;

  void deliver_late();

  const std::vector<Request>& requests() const { return requests_; }
  int timestamps() const { return timestamps_; }  // how many timestamps were requested
  template <class Asked>
  int count() const {
    int count = 0;
    for (const Request& request : requests_) count += std::holds_alternative<Asked>(request);
    return count;
  }

 private:
  static Served<Answer> silence();
  static std::string exchange_text(const Request& request, Fate fate, const Served<Answer>& answer);
  // Records a request as a step of the test. To keep the report short, only the first few distinct
  // requests that follow a step of the test itself become steps. The other requests become notes
  // (testkit/notes.hpp).
  void trace(const Request& request, Fate fate, const Served<Answer>& answer);
  Served<Answer> execute(const Request& request);

  Served<Answer> arrive(const Request& request, std::size_t keys_max = SIZE_MAX);

  patina::mvcc::DirectStore& store_;
  std::vector<Request> requests_;  // all that were sent
  int timestamps_ = 0;
  std::vector<Request> held_back_;
  std::vector<std::string> traced_;  // the requests traced since the test's own last step
  int traced_step_ = 0;              // the number of the last step that trace() took
};

struct MvccWorld {
  MvccWorld();
  ~MvccWorld();

  patina::VirtualTime time;
  patina::mvcc::DriverTimeOfDay day{time};
  NotedEngine engine;
  patina::mvcc::DirectStore store{engine, day};
  Wire wire{store};
  patina::Executor executor{time};

  // Runs a task, and everything that was spawned, until the task has ended.
  template <class Future>
  auto run(Future future) {
    return executor.block_on(std::move(future));
  }
  std::chrono::milliseconds now();
  int locks() const { return rows(patina::storage::Family::lock); }
  int rows(patina::storage::Family family) const;
};

struct TracedWorld : MvccWorld {
  TracedWorld() { wire.is_traced = true; }
};

}  // namespace testkit
