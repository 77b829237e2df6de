// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4f, second part: group commit, one write for all batches that came during the last one.
//
// Interface:
//   GroupCommit writes(engine, offload);
//   co_await writes.write(batch)      -> Result<void, EngineError>, when the batch is durable
//
// A sync takes about as long for a hundred batches as for one. So while a write is under way, the
// batches that come are collected; when it is done, they are written as one batch, in the order in
// which they came.
//
// Contract:
//   - a batch that comes while nothing is under way is written at once: it waits for no other;
//   - at most one write is under way, and each batch is in exactly one. But an empty batch needs
//     no write, and after a failed write later batches may get an error without being written;
//   - each task learns the outcome of the write that its batch was in, and not before its end;
//   - a batch is written once its task was polled, whatever becomes of the task: no task does work
//     on which others depend;
//   - after the GroupCommit is destroyed no new write begins. Tasks that still wait get an error.
// Cost: a batch costs the same however many wait, and takes up no memory once it is written.
// REQUIRES: the engine outlives the offload, which may be writing to it.
// Thread rule: the executor's thread. Only engine.write() runs where the offload runs its work.
// See also: LevelDB's DBImpl::Write, where the first writer writes for all others.
#pragma once

#include <patina/async/offload.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/base/unexpected.hpp>
#include <patina/oneshot.hpp>
#include <patina/result.hpp>
#include <patina/storage/batch.hpp>
#include <patina/storage/engine.hpp>
#include <patina/task.hpp>

#include <memory>
#include <utility>
#include <vector>

namespace patina::mvcc {

class GroupCommit {
 public:
  using Outcome = Result<void, storage::EngineError>;

  GroupCommit(storage::Engine& engine, Offload& offload)
      : state_(std::make_shared<State>(State{engine, offload, {}, {}, false, false})) {}
  GroupCommit(const GroupCommit&) = delete;
  GroupCommit& operator=(const GroupCommit&) = delete;
  ~GroupCommit() {
    state_->is_closed = true;
    state_->waiting.clear();
  }

  Task<Outcome> write(storage::Batch batch) {
    // BEGIN SOLUTION(4f)
    // STUB: static_cast<void>(batch);
    // STUB: not_implemented("4f", "join the next group, and begin it if no write is under way");
    // STUB: co_return Outcome();
    auto [sender, receiver] = oneshot<Outcome>();
    state_->next.add(std::move(batch));
    state_->waiting.push_back(std::move(sender));
    if (!state_->is_writing) begin(state_);
    Result<Outcome, Canceled> outcome = co_await std::move(receiver);
    if (outcome.has_value()) co_return std::move(*outcome);
    co_return unexpected(storage::EngineError{"the store was closed before it had written this"});
    // END SOLUTION
  }

 private:
  // Shared with the work that is under way, which may end after the GroupCommit.
  struct State {
    storage::Engine& engine;
    Offload& offload;
    storage::Batch next;                          // what came since the last write began
    std::vector<OneshotSender<Outcome>> waiting;  // who waits for `next`
    bool is_writing;
    bool is_closed;
  };

  // Writes all that waits. REQUIRES: no write is under way.
  static void begin(const std::shared_ptr<State>& state) {
    // BEGIN SOLUTION(4f)
    // STUB: static_cast<void>(state);
    // STUB: not_implemented("4f", "write all that waits as one batch; then tell, and begin again");
    struct Group {
      storage::Batch batch;
      std::vector<OneshotSender<Outcome>> waiting;
      Outcome outcome;
    };
    const auto group = std::make_shared<Group>();
    group->batch = std::exchange(state->next, {});
    group->waiting = std::exchange(state->waiting, {});
    state->is_writing = true;
    storage::Engine& engine = state->engine;
    state->offload.start([group, &engine] { group->outcome = engine.write(group->batch); },
                         [group, state] {
                           state->is_writing = false;
                           // The next group first: the disk has nothing to do while the tasks go
                           // on.
                           if (!state->waiting.empty() && !state->is_closed) begin(state);
                           for (OneshotSender<Outcome>& sender : group->waiting)
                             static_cast<void>(std::move(sender).send(group->outcome));
                         });
    // END SOLUTION
  }

  std::shared_ptr<State> state_;
};

}  // namespace patina::mvcc
