// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "crowd.hpp"

#include <patina/async/offload.hpp>
#include <patina/mvcc/store.hpp>
#include <patina/mvcc/transact.hpp>

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace kv {

namespace {

using patina::Result;
using patina::Task;
using namespace patina::mvcc;

class CountingEngine final : public patina::storage::Engine {
 public:
  explicit CountingEngine(patina::storage::Engine& engine) : engine_(engine) {}
  std::unique_ptr<patina::storage::View> view() const override { return engine_.view(); }
  Result<void, patina::storage::EngineError> write(const patina::storage::Batch& batch) override {
    ++writes_;
    return engine_.write(batch);
  }
  int writes() const { return writes_; }

 private:
  patina::storage::Engine& engine_;
  int writes_ = 0;
};

// Nobody takes timestamps from it.
class NoTime final : public TimeOfDay {
 public:
  std::uint64_t milliseconds() override { return 0; }
};

class Shared final : public Service {
 public:
  Shared(Service& timestamps, Service& store) : timestamps_(timestamps), store_(store) {}
  Task<Result<Timestamp, Unreachable>> timestamp() override { return timestamps_.timestamp(); }
  Task<Result<Answer, Unreachable>> call(Request request) override {
    return store_.call(std::move(request));
  }

 private:
  Service& timestamps_;
  Service& store_;
};

Task<bool> put(Service& service, std::string key) {
  const auto body = [&key](Transaction& transaction) -> Task<Result<void, Unreachable>> {
    transaction.put(key, crowd_value);
    co_return Result<void, Unreachable>();
  };
  const auto outcome = co_await transact(service, body);
  co_return outcome.has_value() && outcome->kind == TransactionOutcome::committed;
}

// What was read so far must stay as it is: the store learns how far that goes.
Task<> tell_of_reads(Service& service) {
  const auto now = co_await service.timestamp();
  if (!now.has_value()) co_return;
  Get question{"", *now, {}};
  static_cast<void>(co_await ask(service, std::move(question)));
}

}  // namespace

Crowd run_crowd(patina::Executor& executor, Service& service, patina::storage::Engine& engine,
                int clients) {
  CountingEngine counting(engine);
  patina::InTurn disk;
  NoTime time;
  Store store(executor, counting, disk, time);
  Shared shared(service, store);
  executor.block_on(tell_of_reads(shared));
  std::vector<patina::JoinHandle<bool>> all;
  for (int client = 1; client <= clients; ++client)
    all.push_back(executor.spawn(put(shared, crowd_key(client))));
  // While the disk writes, the other clients come.
  for (executor.run_until_stalled(); disk.size() > 0; executor.run_until_stalled()) disk.run_one();
  Crowd crowd;
  for (patina::JoinHandle<bool>& one : all)
    crowd.committed += executor.block_on(std::move(one)) ? 1 : 0;
  crowd.writes = counting.writes();
  return crowd;
}

}  // namespace kv
