// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Other transactions that write while a serializable transaction is running (task 4i), and their
// effect on the ranges that it has read.
//
// Interface:
//   OtherWriters others(store);
//   others.begin()                     a new serializable transaction begins; returns its start
//   others.write(key, dice)            another transaction puts, erases or only locks the key
//   others.decide(dice)                a lock's owner commits or rolls back its primary key
//   others.effect_on(reads)            how those writes and locks affect these ranges
//   others.end()                       removes all locks of the other transactions
// Thread rule: one thread.
#pragma once

#include <patina/mvcc/direct_store.hpp>
#include <testkit/mvcc/drawn_versions.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace testkit::mvcc {

class OtherWriters {
 public:
  using Timestamp = patina::mvcc::Timestamp;
  using Reads = std::vector<DrawnRange>;

  struct Effect {
    Kinds kinds() const;

    std::optional<std::string> changed;  // a key that was read, and has another value now
    // A key that was read has a new commit record, although its value may be the same as before.
    bool is_rewritten = false;
    bool has_unread_change = false;
    bool has_live_lock = false;
    bool has_committed_lock = false;
    bool has_rolled_back_lock = false;
    // Whether there is a lock that cannot be resolved yet, because its owner has not locked its
    // primary key. The owner began before (older) or after (younger) the serializable transaction.
    bool has_older_lock = false;
    bool has_younger_lock = false;
  };

  explicit OtherWriters(patina::mvcc::DirectStore& store) : store_(store) {}

  Timestamp begin();
  void commit_write(const patina::mvcc::Mutation& mutation);
  void write(const std::string& key, Dice& dice);
  void decide(Dice& dice);
  void end();

  bool has_touched(const std::string& key) const;
  // The start timestamps of the lock owners that began before the serializable transaction. Each of
  // them commits after that transaction's start, or never.
  std::vector<Timestamp> older_starts() const;
  Effect effect_on(const Reads& reads) const;
  // Tries to commit one of the other transactions that has locked a key in `reads`, with the commit
  // timestamp `at`. Returns true iff such a commit succeeds.
  bool can_commit_on(const Reads& reads, Timestamp at);
  // Records that the serializable transaction has committed this mutation.
  void note_commit(const patina::mvcc::Mutation& mutation);

 private:
  enum class State { live, without_primary, committed, rolled_back };
  struct Locker {
    Timestamp start;
    std::string primary;
    patina::mvcc::Mutation mutation;
    State state;
  };
  using Values = std::map<std::string, std::string>;  // "": the key is not there

  bool try_commit(const Locker& locker, Timestamp at);
  void decide(Locker& locker, bool commits);

  patina::mvcc::DirectStore& store_;
  Timestamp start_;
  std::vector<Timestamp> unused_older_starts_;
  Values snapshot_;
  Values written_;  // the values written since `start_`
  std::vector<Locker> lockers_;
  std::size_t values_ = 0;
};

}  // namespace testkit::mvcc
