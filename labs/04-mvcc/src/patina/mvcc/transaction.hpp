// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4e, first part: Transaction, the client's side of a transaction.
//
//   Result<Transaction, Unreachable> transaction = co_await Transaction::begin(service);
//   auto balance = co_await transaction->get("alice");
//   transaction->put("alice", "7");
//   const TransactionOutcome outcome = co_await transaction->commit();
//
// Interface:
//   Transaction::begin(service, options)   takes a start timestamp
//   co_await transaction.get(key)          the value, or none: as it was at the start, or as this
//                                          transaction has written it
//   co_await transaction.scan(range)       the same for a range, in either direction. REQUIRES:
//                                          its end is not before its beginning
//   transaction.put(key, value), erase(key)     remembered here until commit()
//   co_await transaction.commit()          -> TransactionOutcome
//   transaction.rollback()                 forgets the writes; no server has heard of them
//
// How commit() works. One key is the primary. First all keys are locked (Prewrite). Then a commit
// timestamp is taken, and the primary key is committed: with that the whole transaction is,
// whatever becomes of this client. The locks on the other keys follow; whoever meets one before
// that does the same (settle.hpp). Where one place holds all keys, the first request does
// everything.
//
// Contract:
//   - the outcome `committed` or `conflict` is certain and final. What the client does not know is
//     `undetermined`: the answer that would tell is lost, and asking again for `options.patience`
//     did not help;
//   - no lock stays for ever: the client removes its own as far as anybody answers, and others
//     settle the rest. While the client is alive and at work, heartbeats keep its locks from
//     expiring: each Prewrite and Heartbeat carries ttl_now(), and three heartbeats are sent in
//     each `options.ttl`, so that one may get lost;
//   - a transaction that meets the lock of a younger one waits; one that meets the lock of an older
//     one gives way, with a conflict. So no two wait for each other. (Locks of the dead are
//     settled.)
//   - every request may be sent more than once. One that gets no answer is sent again for
//     `options.patience`, a read too; after that, get() and scan() give Unreachable. If commit()
//     gets no timestamp, it may ask again, or roll back with a conflict;
//   - the number of requests does not grow with the number of keys. If nothing is lost or in the
//     way, get() takes one request, scan() one for page_rows_max rows, and commit() one timestamp
//     and four requests at most. A read is repeated once for all locks of a dead transaction.
// REQUIRES: a Transaction stays where it is, and alive, while one of its tasks runs; one at a time.
// To drop the task of commit() leaves the outcome undetermined.
// Thread rule: the executor's thread.
// See also: TiKV's client, 2pc.go; Percolator, figure 6.
#pragma once

#include <patina/async/beside.hpp>
#include <patina/async/patience.hpp>
#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/base/unexpected.hpp>
#include <patina/executor.hpp>
#include <patina/mvcc/client.hpp>
#include <patina/mvcc/requests.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/mvcc/settle.hpp>
#include <patina/mvcc/timestamp.hpp>
#include <patina/result.hpp>
#include <patina/task.hpp>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::mvcc {

class Transaction {
 public:
  static Task<Result<Transaction, Unreachable>> begin(Service& service,
                                                      TransactionOptions options = {}) {
    const Time begun = co_await time_now();
    Patience patience(options.patience);
    const auto start = co_await insist(patience, [&] { return service.timestamp(); });
    if (!start.has_value()) co_return unexpected(start.error());
    co_return Transaction(service, options, *start, begun);
  }

  Timestamp start() const { return start_; }

  Task<Result<std::optional<std::string>, Unreachable>> get(std::string key) {
    static_cast<void>(key);
    not_implemented("4e", "look among the own writes, then ask the service");
    co_return std::nullopt;
  }

  Task<Result<std::vector<Pair>, Unreachable>> scan(Range range) {
    static_cast<void>(range);
    not_implemented("4e", "read page by page, and put the own writes into their places");
    co_return std::vector<Pair>();
  }

  void put(std::string key, std::string value) {
    writes_.insert_or_assign(std::move(key), std::move(value));
  }
  void erase(std::string key) { writes_.insert_or_assign(std::move(key), std::nullopt); }
  void rollback() { writes_.clear(); }

  // REQUIRES: it is called once (asserts).
  Task<TransactionOutcome> commit() {
    PATINA_ASSERT(!std::exchange(is_over_, true), "a transaction is committed once");
    if (writes_.empty()) co_return TransactionOutcome::committed_at(start_);
    primary_ = writes_.begin()->first;
    const TransactionOutcome outcome = co_await beside(decide(), send_heartbeats());
    if (outcome.kind == TransactionOutcome::undetermined || !has_locks_) co_return outcome;
    Task<> rest = finish(service_, options_.patience, rest_of(outcome));
    if (options_.background != nullptr)
      options_.background->spawn(std::move(rest)).detach();
    else
      co_await std::move(rest);
    co_return outcome;
  }

 private:
  static constexpr std::size_t page_rows_max = 256;

  Transaction(Service& service, TransactionOptions options, Timestamp start, Time begun)
      : service_(&service), options_(options), start_(start), begun_(begun) {}

  // Helpers of your own go here.

  // Locks all keys, then commits the primary one.
  Task<TransactionOutcome> decide() {
    not_implemented("4e", "lock all keys, then commit the primary one");
    co_return TransactionOutcome();
  }

  Task<> send_heartbeats() {
    not_implemented("4e", "prolong the lock on the primary key, three times in its ttl");
    co_return;
  }

  // A lock's time to live counts from the start of its transaction: what has passed is added.
  Task<std::uint64_t> ttl_now() {
    const Time now = co_await time_now();
    const auto age = std::chrono::ceil<std::chrono::milliseconds>(now - begun_);
    co_return static_cast<std::uint64_t>((age + options_.ttl).count());
  }

  std::vector<Mutation> mutations() const {
    std::vector<Mutation> mutations;
    for (const auto& [key, value] : writes_)
      mutations.push_back({value ? LockKind::put : LockKind::erase, key, value.value_or("")});
    return mutations;
  }

  // What the other keys still have to be told.
  Resolve rest_of(const TransactionOutcome& outcome) const {
    const bool is_committed = outcome.kind == TransactionOutcome::committed;
    Resolve rest{start_, is_committed ? std::optional(outcome.at) : std::nullopt, {}};
    for (const auto& [key, value] : writes_)
      if (!is_committed || key != primary_) rest.keys.push_back(key);
    return rest;
  }

  // Not a member's task: the Transaction may be gone when it runs.
  static Task<> finish(Service* service, std::chrono::milliseconds limit, Resolve rest) {
    if (rest.keys.empty()) co_return;
    Patience patience(limit);
    static_cast<void>(co_await insist(patience, [&] { return ask(*service, rest); }));
  }

  Service* service_;
  TransactionOptions options_;
  Timestamp start_;
  Time begun_;                                                // not after `start_` was given
  std::map<std::string, std::optional<std::string>> writes_;  // none: the key is erased
  std::vector<Timestamp> passes_;  // transactions that commit after `start_`, or never
  std::string primary_;            // of commit()
  bool has_locks_ = true;          // of commit(): there may be some to remove
  bool is_over_ = false;
};

}  // namespace patina::mvcc
