// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Store: a Service for many clients at once, over one engine.
//
// Interface:
//   Store store(executor, engine, offload, time_of_day);     REQUIRES: all of them outlive it, and
//                                                            the engine outlives the offload
//   store.timestamp(), store.call(request)                   as Service says
//
// A request that may write holds the latches of its keys from before the view until its batch is
// durable (latches.hpp), and its batch is written together with others (group_commit.hpp). It runs
// in a task of its own: if the caller is dropped, the latches are held to the end all the same.
//
// A read takes no latch, but for one case. A transaction that is committed in one phase, or by
// async commit (4h), has its commit timestamp before its batch can be seen in a view. A read at or
// after that timestamp would miss it now and see it later, so it waits for the batch.
//
// A Hold waits here until the key is free (hold_desk.hpp).
//
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/offload.hpp>
#include <patina/base/unexpected.hpp>
#include <patina/executor.hpp>
#include <patina/mvcc/execute.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/mvcc/time_of_day.hpp>
#include <patina/oneshot.hpp>
#include <patina/storage/engine.hpp>

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace patina::mvcc {

class Store final : public Service {
 public:
  Store(Executor& executor, storage::Engine& engine, Offload& offload, TimeOfDay& time);

  Task<Result<Timestamp, Unreachable>> timestamp() override;

  Task<Result<Answer, Unreachable>> call(Request request) override;

 private:
  using Served = Result<Answer, Unreachable>;
  using Executed = Result<Done, Unreachable>;

  // Shared with the requests that are under way.
  struct State;

  static Served answer_of(Executed executed);

  static Task<> serve(std::shared_ptr<State> state, Request request, std::vector<std::string> keys,
                      OneshotSender<Served> sender);

  // REQUIRES: whoever waits for it keeps the state alive.
  static Task<Served> run(State* state, Request request, std::vector<std::string> keys);

  Executor& executor_;
  std::shared_ptr<State> state_;
};

}  // namespace patina::mvcc
