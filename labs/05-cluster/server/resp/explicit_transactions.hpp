// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ExplicitTransactions: the command TXN, and the transactions that one connection has begun.
//
//   TXN BEGIN [PESSIMISTIC|SERIALIZABLE]   replies with an id
//   TXN id COMMAND ...                     runs a data command in that transaction
//   TXN id COMMIT, TXN id ROLLBACK
//
// Interface:
//   co_await all.run(words, start)   the reply to a TXN. Sets `start` to its start timestamp
//   all.refuse(words, reply)      this TXN gets the error `reply` without running. Its transaction
//                                 fails
//   all.fail_all(cause), clear()  both roll back all transactions. clear() also forgets their ids
//   all.deadline()                when the next one expires; none: no transaction is running
//   all.expire_due(now)
//   co_await all.node_stops()     waits until the node is stopping, if a transaction is running
//
// Invariant: an id is valid only on the connection that began its transaction (decision 91). A
// command that arrives on another connection does not run, and rolls the transaction back.
// Thread rule: the executor's thread, one command at a time.
#pragma once

#include <server/resp/explicit_transaction.hpp>

#include <cstddef>
#include <list>
#include <optional>
#include <string>

namespace patina::resp {

class ExplicitTransactions {
 public:
  static constexpr std::size_t running_max = 1024;
  // So many failed transactions are remembered, so that their COMMIT gets a definite error.
  static constexpr std::size_t failed_max = 32;

  struct NodeStops {
    ExplicitTransactions* all;
    Poll<bool> poll(Context& context) const;
  };

  // `session` counts a command and its reply, except while a transaction runs that command.
  ExplicitTransactions(ExplicitTransaction::Env env, Footprint& session);
  ExplicitTransactions(const ExplicitTransactions&) = delete;
  ExplicitTransactions& operator=(const ExplicitTransactions&) = delete;

  Task<std::string> run(Words words, mvcc::Timestamp& start);
  std::string refuse(const Words& words, std::string reply);
  void fail_all(const std::string& cause);
  void clear() { transactions_.clear(); }
  void name_client(std::string address) { env_.client = std::move(address); }

  [[nodiscard]] std::optional<Time> deadline() const;
  void expire_due(Time now);
  NodeStops node_stops() { return {this}; }
  [[nodiscard]] std::size_t bytes() const;

 private:
  Task<std::string> begin(const Words& words, mvcc::Timestamp& start);
  Task<std::string> run_in(ExplicitTransaction& transaction, Words words);
  static std::string refuse_stranger(ExplicitTransaction* transaction, const Words& words);
  [[nodiscard]] std::size_t running_count() const;
  void forget_failed();

  ExplicitTransaction::Env env_;
  Footprint& session_;
  std::list<ExplicitTransaction> transactions_;  // the oldest first
};

}  // namespace patina::resp
