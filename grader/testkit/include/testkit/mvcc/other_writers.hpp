// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The transactions that write while a serializable one is under way (task 4i), and what they mean
// for its reads.
//
// Interface:
//   OtherWriters others(store);
//   others.begin()                     a new serializable transaction begins; returns its start
//   others.write(key, dice)            another one commits a put or an erase, or locks the key
//   others.decide(dice)                one that has a lock commits or rolls back its primary key
//   others.effect_on(reads)            what all that means for these ranges
//   others.end()                       all their locks go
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
    bool is_rewritten = false;  // a key that was read has a new record, perhaps to no effect
    bool has_unread_change = false;
    bool has_live_lock = false;
    bool has_committed_lock = false;
    bool has_rolled_back_lock = false;
    // These stay in the way, because their primary key has no lock yet.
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
  std::vector<Timestamp> older_starts() const;  // all of them commit after the start, or never
  Effect effect_on(const Reads& reads) const;
  // Can a transaction that has locked one of these keys still commit at `at`? It tries to.
  bool can_commit_on(const Reads& reads, Timestamp at);
  // The serializable transaction has committed this.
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
  Values written_;  // since the start
  std::vector<Locker> lockers_;
  std::size_t values_ = 0;
};

}  // namespace testkit::mvcc
