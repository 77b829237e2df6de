// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// CommitModes: the layer of ClusterService in which the ways to commit fit together.
//
// Interface:
//   CommitModes modes(direct, executor)   `direct` sends each request as it is
//   co_await modes.call(request)          as mvcc::Service says
//
// It adds two rules:
//   - a transaction over several regions commits in one round (AsyncCommits, 4h), unless it has
//     pessimistic locks;
//   - a prewrite does not wait for a pessimistic lock. Its own locks would make others wait
//     meanwhile, and the deadlock detector would know of neither wait.
// Lifetime: it outlives the executor's tasks. Thread rule: the executor's thread.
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

  std::unique_ptr<mvcc::Service> direct_;
  std::unique_ptr<mvcc::Service> async_;  // on top of direct_
};

}  // namespace patina::cluster
