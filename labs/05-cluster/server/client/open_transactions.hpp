// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// OpenTransactions: the transactions that run on this node, by their start timestamps.
//
// A Transaction (4e) only sends requests, and knows nothing else of the cluster. So a session and
// the ClusterService exchange any other information about a transaction through its entry here.
//
// Interface:
//   OpenTransaction entry(open)   construct it before Transaction::begin
//   entry.begun(start)            call it after each begin, including retries. It sets the entry's
//                                 start timestamp, and resets its counters and errors
//   entry.is_too_old()            it has been open for transaction_age_max
//   entry.blocker_text()          for an error: names the transaction whose lock was in the way
//   open.find(start)              the entry of a request's transaction; null if it has none
//   open.oldest()                 a timestamp at or before the start of every open transaction that
//                                 is not too old, and of every lease
//   open.lease(at)                holds back garbage collection at `at` for snapshot_lease, as an
//                                 open transaction does. False: there are too many leases
//   open.lock_holders()           for STATUS: a line for each transaction with pessimistic locks
//   open.stop()                   the node is stopping, so idle sessions release their locks
//   co_await entry.node_stops()   waits until stop() is called
//
// Invariants: the garbage collection safepoint stays before the start of each entry that is not too
// old, as long as the placement driver can reach this node.
// Lifetime: the OpenTransactions outlives its entries. Thread rule: the executor's thread.
#pragma once

#include <patina/async/context.hpp>
#include <patina/async/driver.hpp>
#include <patina/mvcc/service.hpp>
#include <patina/mvcc/timestamp.hpp>

#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <string>

namespace patina::cluster {

inline constexpr std::chrono::minutes transaction_age_max{10};
inline constexpr std::chrono::seconds snapshot_lease{30};

class OpenTransaction;
class ReadAhead;

class OpenTransactions {
 public:
  explicit OpenTransactions(Driver& driver) : driver_(driver) {}

  // Records a timestamp from the placement driver. Transactions that begin later start after it.
  void on_timestamp(mvcc::Timestamp given);
  [[nodiscard]] OpenTransaction* find(mvcc::Timestamp start) const;
  [[nodiscard]] std::optional<mvcc::Timestamp> oldest() const;
  [[nodiscard]] bool lease(mvcc::Timestamp at);
  [[nodiscard]] std::string lock_holders() const;
  void stop();
  // Tells a transaction's session why its commit or its request for a lock may fail.
  void note_outcome(mvcc::Timestamp start,
                    const Result<mvcc::Answer, mvcc::Unreachable>& answer) const;

 private:
  friend class OpenTransaction;
  using Entries = std::multimap<mvcc::Timestamp, OpenTransaction*>;

  Driver& driver_;
  mvcc::Timestamp latest_;
  Entries entries_;  // until an entry has begun, its key is a lower bound of its start timestamp
  std::map<mvcc::Timestamp, Time> leases_;  // leased timestamps, and when each lease ends
  bool is_stopping_ = false;
};

class OpenTransaction {
 public:
  explicit OpenTransaction(OpenTransactions& all);
  OpenTransaction(const OpenTransaction&) = delete;
  OpenTransaction& operator=(const OpenTransaction&) = delete;
  OpenTransaction(OpenTransaction&&) = delete;
  OpenTransaction& operator=(OpenTransaction&&) = delete;
  ~OpenTransaction();

  struct NodeStops {
    OpenTransaction* entry;
    Poll<bool> poll(Context& context) const;
  };
  NodeStops node_stops() { return {this}; }

  void begun(mvcc::Timestamp start);
  [[nodiscard]] bool is_too_old() const;
  [[nodiscard]] std::string blocker_text() const;

  // The session sets these.
  bool is_explicit = false;    // a client began it, so it must commit in real-time order
  bool is_keys_only = false;   // its scans return empty values
  std::size_t scan_bytes = 0;  // bytes that its scans have returned; reset for each command
  std::string client;          // the address of the client that began it
  ReadAhead* read_ahead = nullptr;

  // The ClusterService sets these. A Transaction reports "conflict" both for a real conflict and
  // for a failed RPC. The session reads these fields to tell the client which of the two happened.
  bool has_met_other = false;  // a prewrite met another transaction's lock or commit
  std::string error;           // why the transaction's latest failed RPC failed
  bool is_error_final = false;
  bool has_pessimistic_locks = false;
  std::optional<mvcc::Timestamp> blocker;  // whose lock its latest prewrite or lock request met

 private:
  friend class OpenTransactions;

  OpenTransactions& all_;
  OpenTransactions::Entries::iterator entry_;
  Time opened_;
  Waker on_stop_;
  bool has_begun_ = false;
};

}  // namespace patina::cluster
