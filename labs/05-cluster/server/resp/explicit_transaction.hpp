// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ExplicitTransaction: one transaction from TXN BEGIN to its COMMIT or ROLLBACK.
//
// Interface:
//   co_await it.begin(mode)     the reply to TXN BEGIN: the id, or an error. Call it first
//   co_await it.run(words)      the reply to a data command or a locking read
//   co_await it.commit(), rollback()   their replies. Destroy the transaction afterwards
//   it.fail(cause)              rolls it back because of this error reply. It may be called while
//                               run() is in progress, but not while is_committing()
//   it.is_running()             it has begun, and has neither failed nor ended
//   it.expire_if_due(now)       fails it if it is too old
//   it.is_node_stopping(context)   if not, the context is woken when the node stops
// Destroying it, as the end of a connection does, rolls the transaction back.
//
// Invariant: after a write has got any error, each later command fails, COMMIT too. The client may
// have pipelined more commands, and no part of its transaction may commit alone.
// Lifetime: the Env outlives it. Thread rule: the executor's thread, one command at a time.
#pragma once

#include <patina/async/driver.hpp>
#include <patina/executor.hpp>
#include <patina/mvcc/service.hpp>
#include <server/resp/data_commands.hpp>
#include <server/resp/transaction_ids.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace patina::resp {

class ClusterCommands;
class ConnectionState;
class TransactionMode;

class ExplicitTransaction {
 public:
  // What the transactions of one connection share.
  struct Env {
    mvcc::Service& service;
    Executor& executor;
    ClusterCommands& cluster;
    ScanCursors& cursors;
    const ConnectionState& connection;
    std::shared_ptr<MemoryBudget> budget;  // may be null
    std::shared_ptr<TransactionIds> ids;   // shared: a client's task may outlive its server
    // Has one of the connection's transactions locked this key?
    std::function<bool(const std::string&)> is_locked = nullptr;
    std::string client = {};  // its address, for operators
  };

  explicit ExplicitTransaction(const Env& env);
  ExplicitTransaction(const ExplicitTransaction&) = delete;
  ExplicitTransaction& operator=(const ExplicitTransaction&) = delete;
  ExplicitTransaction(ExplicitTransaction&&) = delete;
  ExplicitTransaction& operator=(ExplicitTransaction&&) = delete;
  ~ExplicitTransaction();

  [[nodiscard]] bool belongs_to(const Env& env) const { return &env == &env_; }
  [[nodiscard]] bool is_running() const { return mode_ != nullptr && !failure_; }
  [[nodiscard]] bool is_committing() const { return activity_ == Activity::commit; }
  [[nodiscard]] bool has_locked(const std::string& key) const;
  [[nodiscard]] mvcc::Timestamp start() const { return start_; }
  [[nodiscard]] Time deadline() const { return deadline_; }
  [[nodiscard]] std::size_t bytes() const { return share_.bytes() + footprint_.bytes(); }
  Footprint& footprint() { return footprint_; }

  Task<std::string> begin(std::string mode);
  Task<std::string> run(Words words);
  Task<std::string> commit();
  Task<std::string> rollback();
  void fail(const std::string& cause);
  void expire_if_due(Time now);
  bool is_node_stopping(Context& context);

 private:
  enum class Activity : std::uint8_t { none, command, commit };

  Task<std::string> execute(Words words);
  void release_if_failed();

  const Env& env_;
  Footprint footprint_;
  Reservation share_;  // what it may hold even on a full node
  std::string id_;
  mvcc::Timestamp start_;
  Time deadline_{};
  std::unique_ptr<cluster::OpenTransaction> entry_;
  std::unique_ptr<TransactionMode> mode_;
  std::optional<std::string> failure_;  // once it has failed: the reply to each command
  Activity activity_ = Activity::none;
};

}  // namespace patina::resp
