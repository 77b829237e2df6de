// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wire: a Service between a client of transactions and its store, on which things go wrong.
//
// Interface:
//   Wire wire(store);                    passes requests on, and notes them in wire.requests()
//   wire.on_request = [](const Request&, int number) { return Wire::lose_answer; };
//   wire.is_divided                      each key lives in a place of its own (the default): a
//                                        Prewrite arrives key by key, and never in one phase
//   wire.deliver_late()                  the requests that were held back arrive now
//   Wire::Died                           thrown out of a call: the client is dead, for its
//                                        coroutines are destroyed on the way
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
    die,             // the client, before it has sent this
  };
  struct Died {};

  explicit Wire(patina::mvcc::DirectStore& store);
  ~Wire() override;

  std::function<Fate(const Request&, int number)> on_request;  // number: from 0, of this Wire
  bool is_divided = true;
  std::chrono::milliseconds delay{0};  // from the request to its answer
  bool is_cut = false;                 // nobody gives timestamps
  bool is_traced = false;              // requests and their answers become steps of the test
  std::function<void(const Request&, const Answer&)> on_arrival;  // also of a late request

  patina::Task<Served<patina::mvcc::Timestamp>> timestamp() override;

  patina::Task<Served<Answer>> call(Request request) override;

  void deliver_late();

  const std::vector<Request>& requests() const { return requests_; }
  int timestamps() const { return timestamps_; }  // that were asked for
  template <class Asked>
  int count() const {
    int count = 0;
    for (const Request& request : requests_) count += std::holds_alternative<Asked>(request);
    return count;
  }

 private:
  static Served<Answer> silence();
  static std::string exchange_text(const Request& request, Fate fate, const Served<Answer>& answer);
  // After each of the test's own steps: the first requests that differ from each other.
  void trace(const Request& request, Fate fate, const Served<Answer>& answer);
  Served<Answer> execute(const Request& request);

  Served<Answer> arrive(const Request& request, std::size_t keys_max = SIZE_MAX);

  patina::mvcc::DirectStore& store_;
  std::vector<Request> requests_;  // all that were sent
  int timestamps_ = 0;
  std::vector<Request> held_back_;
  std::vector<std::string> traced_;  // since the test's last step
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
