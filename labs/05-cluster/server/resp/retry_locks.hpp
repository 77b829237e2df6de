// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// RetryLocks: pessimistic locks (4g) under which a transaction retries after write conflicts.
// Without them, the client that is nearest to the leader would win every time.
//
// Interface:
//   RetryLocks locks(cluster, executor)      with a null cluster it does nothing
//   co_await locks.acquire(keys, deadline)   waits in line for each key's lock. Begin the
//                                            transaction after this call
//   locks.pass_to(start)                     lets the prewrites of the transaction `start` replace
//                                            the locks
//   locks.release()                          releases the remaining locks, as the destructor does
//
// The locks belong to a separate transaction, which writes nothing. The transaction that runs under
// them is an ordinary optimistic one. So a lock that was not granted, or has expired, costs only
// another conflict.
// Thread rule: the executor's thread.
#pragma once

#include <patina/executor.hpp>
#include <patina/oneshot.hpp>
#include <patina/task.hpp>
#include <server/client/open_transactions.hpp>

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patina::cluster {
class ClusterService;
}

namespace patina::resp {

class RetryLocks {
 public:
  RetryLocks(cluster::ClusterService* cluster, Executor& executor)
      : cluster_(cluster), executor_(executor) {}
  RetryLocks(const RetryLocks&) = delete;
  RetryLocks& operator=(const RetryLocks&) = delete;
  ~RetryLocks();

  Task<void> acquire(const std::set<std::string>& keys, Time deadline);
  void pass_to(mvcc::Timestamp start);
  void release() { lifeline_.reset(); }

 private:
  Task<bool> lock_in_order(std::vector<std::string>& keys, Time deadline);

  cluster::ClusterService* cluster_;
  Executor& executor_;
  std::optional<cluster::OpenTransaction> entry_;
  std::optional<OneshotSender<bool>> lifeline_;  // the locks are released when it is destroyed
  mvcc::Timestamp holder_, heir_;
};

}  // namespace patina::resp
