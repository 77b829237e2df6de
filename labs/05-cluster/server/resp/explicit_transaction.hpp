// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ExplicitTransaction: one connection's transaction from BEGIN to COMMIT or ROLLBACK.
//
// Interface:
//   co_await it.begin(words), commit(), rollback()   the replies to these commands, in any state
//   co_await it.run(words)         the reply to a data command while is_open(), or to a locking
//                                  read in any state
//   is_locking_read(words)         is it GET key FOR UPDATE?
//   it.is_open()                   the client has begun a transaction and not ended it. The
//                                  transaction may have failed
//   it.can_expire()                it is open and has not failed
//   co_await it.expire_in_time()   waits until the transaction is too old or the node is stopping,
//                                  and then ends the transaction. Call it between commands
//   it.start()                     its start timestamp; 0 unless can_expire()
//   it.fail(reply)                 fails the transaction, because this error has kept a BEGIN or a
//                                  write from running. Returns `reply`
// Destroying it, as the end of a connection does, rolls the transaction back.
//
// Invariants: after a BEGIN or a write could not run (UNREACHABLE or TRYAGAIN, for example), every
// data command fails until COMMIT, ROLLBACK or a new BEGIN. The client may have pipelined more
// commands, and no part of its transaction may commit alone.
// Lifetime: everything that Env refers to outlives it.
// Thread rule: the executor's thread, one command at a time.
#pragma once

#include <patina/async/driver.hpp>
#include <patina/executor.hpp>
#include <patina/mvcc/service.hpp>
#include <server/resp/data_commands.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace patina::resp {

class ClusterCommands;

bool is_locking_read(const Words& words);

class ExplicitTransaction {
 public:
  // Runs one data command. The OpenTransaction may be null. All three arguments outlive the task.
  using RunData =
      std::function<Task<DataReply>(mvcc::Transaction&, cluster::OpenTransaction*, const Words&)>;

  struct Env {
    mvcc::Service& service;
    Executor& executor;
    ClusterCommands& cluster;
    Footprint& footprint;
    std::shared_ptr<MemoryBudget> budget;  // may be null
    RunData run_data;
  };

  explicit ExplicitTransaction(Env env);
  ExplicitTransaction(const ExplicitTransaction&) = delete;
  ExplicitTransaction& operator=(const ExplicitTransaction&) = delete;
  ExplicitTransaction(ExplicitTransaction&&) = delete;
  ExplicitTransaction& operator=(ExplicitTransaction&&) = delete;
  ~ExplicitTransaction();

  [[nodiscard]] bool is_open() const { return running_ || failure_; }
  [[nodiscard]] bool can_expire() const { return running_ != nullptr; }
  [[nodiscard]] mvcc::Timestamp start() const;

  Task<std::string> begin(Words words);
  Task<std::string> run(Words words);
  Task<std::string> commit();
  Task<std::string> rollback();
  Task<void> expire_in_time();
  std::string fail(std::string reply);

 private:
  struct Running;

  void expire_if_due(Time now);
  void end();

  Env env_;
  std::unique_ptr<Running> running_;
  // Once the transaction has failed: the reply to each command.
  std::optional<std::string> failure_;
};

}  // namespace patina::resp
