// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The retry loop: runs a transaction again after each conflict. This is safe only for commands
// whose client has not seen any result yet.
//
// Interface: co_await commit_with_retries(retries, attempt) returns the error reply, if there is
// one. `attempt` reads and writes in a new transaction. If it returns an error reply, nothing
// commits.
//
// From the second conflict on, the loop first locks the keys that have conflicted
// (retry_locks.hpp). A conflict on a new key counts as progress, and extends the deadline. A new
// key in a range that was read does not: locks cover no ranges, so there may always be another.
// Lifetime: both arguments outlive the task. Thread rule: the executor's thread.
#pragma once

#include <patina/executor.hpp>
#include <patina/mvcc/transaction.hpp>
#include <server/client/open_transactions.hpp>

#include <functional>
#include <optional>
#include <string>

namespace patina::cluster {
class ClusterService;
}

namespace patina::resp {

class Abandonment;
class ClusterCommands;
class ValidatingService;

struct Retries {
  mvcc::Service& service;
  mvcc::TransactionOptions options;
  Executor& executor;
  const ClusterCommands& commands;
  cluster::ClusterService* cluster = nullptr;       // null: it takes no locks
  const cluster::OpenTransaction* entry = nullptr;  // records why an RPC has failed
  const ValidatingService* validating = nullptr;    // `service`, if that validates reads
  Abandonment* abandonment = nullptr;               // may end the wait for locks
};

using ErrorReply = std::optional<std::string>;
using RunAttempt = std::function<Task<ErrorReply>(mvcc::Transaction&)>;

Task<ErrorReply> commit_with_retries(const Retries& retries, const RunAttempt& attempt);

}  // namespace patina::resp
