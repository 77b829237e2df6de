// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// CommitModes: the layer of ClusterService that makes async commit, pessimistic locks, garbage
// collection and timestamp jumps work together.
//
// Interface:
//   CommitModes modes(direct, executor)   `direct` sends each request as it is
//   co_await modes.call(request)          serves the request as mvcc::Service::call does, with the
//                                         rules below
//
// It adds these rules:
//   - a transaction over several regions commits in one round (AsyncCommits, 4h), unless it has
//     pessimistic locks;
//   - a prewrite does not wait for a pessimistic lock. Other transactions would meanwhile wait for
//     the prewrite's own locks, and the deadlock detector would know of neither wait;
//   - a Rollback succeeds only if garbage collection has not removed the primary key's history;
//   - timestamps jump ahead when the placement driver changes its leader (5d). Such a jump does not
//     expire a lock whose client sends heartbeats.
// Lifetime: a CommitModes outlives the executor's tasks. Thread rule: the executor's thread.
#pragma once

#include <patina/executor.hpp>
#include <patina/mvcc/service.hpp>

#include <memory>

namespace patina::cluster {

class CommitModes {
 public:
  using Served = Result<mvcc::Answer, mvcc::Unreachable>;

  CommitModes(std::unique_ptr<mvcc::Service> direct, Executor& executor);

  Task<Served> call(mvcc::Request request);

 private:
  Task<Served> prewrite(mvcc::Request request);
  Task<Served> roll_back(mvcc::Request request);
  Task<Served> heartbeat(mvcc::Request request);
  Task<Served> check_status(mvcc::Request request);

  std::unique_ptr<mvcc::Service> direct_;
  std::unique_ptr<mvcc::Service> async_;  // on top of direct_
  mvcc::Timestamp beaten_;                // the timestamp that the latest heartbeat fetched
  mvcc::Timestamp checked_;               // the `now` of the latest CheckStatus
  Time checked_at_{};
  Time grace_ends_{};
};

}  // namespace patina::cluster
