// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// LockingTransaction: a Transaction (4e) that locks keys before it writes to them (4g). Two clients
// that change one key wait for each other, where two Transactions would meet a conflict.
//
//   auto transaction = co_await LockingTransaction::begin(service);
//   const auto balance = co_await transaction->get_for_update("alice");
//   transaction->put("alice", "7");
//   const TransactionOutcome outcome = co_await transaction->commit();
//
// Interface: that of Transaction, and
//   get_for_update(key)    locks the key, and gives its newest value; or NotHeld
//   NotHeld                why not. Then the transaction can only be rolled back, so that others
//                          can go on: commit() says `conflict`
//   set_lock_wait(time)    how long get_for_update waits for a lock; at first options.patience
//   prolong()              never ends. Run it beside a pause, and the locks outlive that pause
//   inner()                the Transaction that buffers the writes, for code that takes one
//   transact_locking(service, body, options)     begins again after a deadlock or a conflict, as
//                          transact() does. The body gives Result<void, NotHeld>
//
// get() and scan() show the database as it was at the start, but for locked keys: of such a key
// they give the value that was locked. Keys that were not locked may still meet a conflict. While
// one of its tasks runs, it prolongs its locks. In between they live for options.ttl.
//
// commit() writes every locked key, with its old value if there is no new one. So a transaction has
// committed all keys that it had locked, or none: whoever finds one of its locks expired, and rolls
// it back, knows that the transaction will never be committed.
//
// REQUIRES: as a Transaction. One that is dropped keeps its locks until their time to live is over:
// commit or roll back.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/beside.hpp>
#include <patina/async/patience.hpp>
#include <patina/mvcc/settle.hpp>
#include <patina/mvcc/transaction.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace patina::mvcc {

struct NotHeld {
  std::string why;                // a sentence for people
  std::vector<Hold::Wait> cycle;  // of a deadlock: who waits for whom, and for which key
  bool is_unreachable = false;    // no answer came

  bool is_deadlock() const { return !cycle.empty(); }
};

namespace detail {

// Between a Transaction and its service: says in each Prewrite that keys may be held.
class HoldingService final : public Service {
 public:
  explicit HoldingService(Service& service) : service_(service) {}

  Task<Result<Timestamp, Unreachable>> timestamp() override { return service_.timestamp(); }
  Task<Result<Answer, Unreachable>> call(Request request) override;

  Timestamp for_update;  // 0: nothing is held

 private:
  Service& service_;
};

}  // namespace detail

class LockingTransaction {
 public:
  using Value = std::optional<std::string>;

  static Task<Result<LockingTransaction, Unreachable>> begin(Service& service,
                                                             TransactionOptions options = {});

  Timestamp start() const { return transaction_.start(); }

  Task<Result<Value, NotHeld>> get_for_update(std::string key);
  void set_lock_wait(std::chrono::milliseconds time) { lock_wait_ = time; }
  const std::set<std::string>& held() const { return held_; }
  Task<> prolong();
  Transaction& inner() { return transaction_; }

  Task<Result<Value, Unreachable>> get(std::string key);
  Task<Result<std::vector<Pair>, Unreachable>> scan(Range range);
  void put(std::string key, std::string value);
  void erase(std::string key);

  Task<TransactionOutcome> commit();
  Task<> rollback();

 private:
  LockingTransaction(std::unique_ptr<detail::HoldingService> service, Transaction transaction,
                     TransactionOptions options, Time begun);

  // The service may let the request wait for long. Meanwhile the other locks must not expire.
  Task<Result<Hold::Answer, NotHeld>> ask_for(std::string key, Timestamp now, Patience& patience);

  Task<> let_go();

  std::unique_ptr<detail::HoldingService> service_;  // stays where it is: the Transaction knows it
  Transaction transaction_;
  TransactionOptions options_;
  std::chrono::milliseconds lock_wait_;
  Time begun_;                          // not after the start timestamp was given
  std::set<std::string> held_;          // each is among the writes of transaction_
  std::optional<std::string> refused_;  // asked for, and not locked
};

namespace detail {

using LockingBody = std::function<Task<Result<void, NotHeld>>(LockingTransaction&)>;

Task<Result<TransactionOutcome, Unreachable>> run_locking(Service& service, const LockingBody& body,
                                                          TransactionOptions options);

}  // namespace detail

// Unreachable: nothing has happened.
template <class Body>
Task<Result<TransactionOutcome, Unreachable>> transact_locking(Service& service, Body body,
                                                               TransactionOptions options = {}) {
  const detail::LockingBody erased =
      [&body](LockingTransaction& transaction) -> Task<Result<void, NotHeld>> {
    co_return co_await body(transaction);
  };
  co_return co_await detail::run_locking(service, erased, options);
}

}  // namespace patina::mvcc
