// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// DirectStore: the simplest Service, for tests and small programs. One request after the other,
// each answered within call().
//
// Interface:
//   DirectStore store(engine, time_of_day);   REQUIRES: both outlive it
//   store.timestamp(), store.call(request)    as Service says
//   store.timestamp_now(), execute_now(request)     the same, for callers that are no task
//
// It needs no latches: nothing else runs between the view and the write. Many requests at once are
// the business of Store (store.hpp).
// Thread rule: the executor's thread.
#pragma once

#include <patina/base/unexpected.hpp>
#include <patina/mvcc/execute.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/mvcc/time_of_day.hpp>
#include <patina/storage/engine.hpp>

#include <algorithm>
#include <memory>
#include <utility>

namespace patina::mvcc {

class DirectStore final : public Service {
 public:
  DirectStore(storage::Engine& engine, TimeOfDay& time);

  Task<Result<Timestamp, Unreachable>> timestamp() override;
  Task<Result<Answer, Unreachable>> call(Request request) override;

  Timestamp timestamp_now() { return timestamps_.next(); }
  Result<Answer, Unreachable> execute_now(const Request& request);

 private:
  storage::Engine& engine_;
  Recovered recovered_;
  LocalTimestamps timestamps_;
  Timestamp newest_read_;
  Timestamp safepoint_;
};

}  // namespace patina::mvcc
