// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/mvcc/store.hpp>

#include <patina/mvcc/group_commit.hpp>
#include <patina/mvcc/hold_desk.hpp>
#include <patina/mvcc/latches.hpp>
#include <patina/mvcc/read.hpp>

namespace patina::mvcc {

struct Store::State final : HoldRoom {
  State(storage::Engine& engine_, Offload& offload_, TimeOfDay& time)
      : engine(engine_),
        offload(offload_),
        writes(engine_, offload_),
        recovered(recover(engine_)),
        timestamps(time, recovered.newest),
        newest_read(timestamps.highest()),  // clients may have read before a restart
        safepoint(recovered.safepoint) {}

  Timestamp now() override { return timestamps.next(); }
  std::optional<Lock> lock_now(const std::string& key) const override {
    return lock_on(*engine.view(), key);
  }

  Executed execute_now(const Request& request) {
    safepoint = std::max(safepoint, safepoint_of(request));
    if (auto why = refusal(request, safepoint)) return unexpected(Unreachable{*why, true});
    newest_read = std::max(newest_read, timestamp_of(request));
    const std::unique_ptr<storage::View> view = engine.view();
    Done done = execute(*view, request, newest_read);
    if (const auto failure = view->failure()) return unexpected(Unreachable{failure->what});
    return done;
  }

  Task<Served> run(Request request) override {
    std::vector<std::string> keys = keys_of(request);
    return Store::run(this, std::move(request), std::move(keys));
  }

  // Returns the keys for which a read has to wait: the keys in its range that are still being
  // written (see `committing`), and whose commit timestamp is at or before the read's timestamp.
  std::vector<std::string> keys_committed_before(const Request& request) const {
    std::vector<std::string> keys;
    const auto add = [&](const auto& row, Timestamp at) {
      if (row.second <= at) keys.push_back(row.first);
    };
    if (const Get* const get = std::get_if<Get>(&request)) {
      const auto row = committing.find(get->key);
      if (row != committing.end()) add(*row, get->at);
    } else if (const Scan* const scan = std::get_if<Scan>(&request)) {
      for (auto row = committing.lower_bound(scan->begin); row != committing.end(); ++row) {
        if (scan->end && row->first >= *scan->end) break;
        add(*row, scan->at);
      }
    }
    return keys;
  }

  storage::Engine& engine;
  Offload& offload;
  Latches latches;
  GroupCommit writes;
  HoldDesk holds;
  const Recovered recovered;
  LocalTimestamps timestamps;
  Timestamp newest_read;
  Timestamp safepoint;
  // The keys of one-phase and async commits whose batch is still being written. Each maps to the
  // earliest timestamp at which it can commit, which this store has computed.
  std::map<std::string, Timestamp> committing;
};

Store::Store(Executor& executor, storage::Engine& engine, Offload& offload, TimeOfDay& time)
    : executor_(executor), state_(std::make_shared<State>(engine, offload, time)) {}

Task<Result<Timestamp, Unreachable>> Store::timestamp() {
  if (const auto& failure = state_->recovered.failure)
    co_return unexpected(Unreachable{failure->what});
  co_return state_->now();
}

Task<Result<Answer, Unreachable>> Store::call(Request request) {
  if (const auto& failure = state_->recovered.failure)
    co_return unexpected(Unreachable{failure->what});
  std::vector<std::string> keys = keys_of(request);
  const Collect* const collect = std::get_if<Collect>(&request);
  // This step reads the stored safepoint and then writes it. Latch that row, because two concurrent
  // steps could otherwise move the safepoint backwards.
  if (collect != nullptr && collect->step == Collect::Step::close) keys.emplace_back(safepoint_row);
  if (keys.empty() && collect == nullptr) {
    state_->newest_read = std::max(state_->newest_read, timestamp_of(request));
    keys = state_->keys_committed_before(request);
    if (keys.empty()) co_return answer_of(state_->execute_now(request));
  }
  auto [sender, receiver] = oneshot<Served>();
  if (const Hold* const hold = std::get_if<Hold>(&request))
    executor_.spawn(state_->holds.serve(state_, *hold, std::move(sender))).detach();
  else
    executor_.spawn(serve(state_, std::move(request), std::move(keys), std::move(sender))).detach();
  Result<Served, Canceled> served = co_await std::move(receiver);
  if (served.has_value()) co_return std::move(*served);
  co_return unexpected(Unreachable{"the store was closed"});
}

Store::Served Store::answer_of(Executed executed) {
  if (!executed.has_value()) return unexpected(std::move(executed).error());
  return std::move(executed->answer);
}

Task<> Store::serve(std::shared_ptr<State> state, Request request, std::vector<std::string> keys,
                    OneshotSender<Served> sender) {
  Served served = co_await run(state.get(), std::move(request), std::move(keys));
  static_cast<void>(std::move(sender).send(std::move(served)));
}

Task<Store::Served> Store::run(State* state, Request request, std::vector<std::string> keys) {
  const Latched latched = co_await state->latches.acquire(keys);
  // Run the completion callbacks of the disk writes that have finished. Otherwise the executor
  // might run many more requests first, and the next disk write would start late.
  state->offload.look();
  Executed executed = state->execute_now(request);
  if (executed.has_value() && !executed->batch.is_empty()) {
    const std::optional<Timestamp> computed = computed_by(executed->answer);
    if (computed)
      for (const std::string& key : keys) state->committing[key] = *computed;
    const auto written = co_await state->writes.write(std::move(executed->batch));
    if (computed)
      for (const std::string& key : keys) state->committing.erase(key);
    if (!written.has_value()) executed = unexpected(Unreachable{written.error().what});
    state->holds.call(keys);
  }
  co_return answer_of(std::move(executed));
}

}  // namespace patina::mvcc
