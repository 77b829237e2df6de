// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ContendedWorld: three keys on which other clients leave locks of every kind, and a network that
// fails at random. It is the environment for a generated test of the client (4e).
//
// Interface:
//   lock(dice)                    another transaction locks keys
//   decide(dice)                  another transaction commits or rolls back its primary key
//   wait(dice)                    time passes. These three are operations for sequences.hpp
//   compare()                     checks that no lock of a live transaction has been removed
//   mark_start()                  call it just before the transaction under test begins
//   begin_call(dice)              draws the faults that the client's next call meets
//   end_call(writes, outcome)     finds out what the call has committed, and checks its outcome
//   obstacles(writes, start)      the locks and newer commits that conflict with these writes
//   kinds(keys)                   the kinds of state that these keys are in (reach.hpp)
//
// There are no async commit locks and no garbage-collected versions here. A store handles those
// with the code of tasks 4h and 4j, and the contract of 4e says nothing about them.
// Thread rule: one thread.
#pragma once

#include <patina/mvcc/client.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace testkit {

class ContendedWorld : public MvccWorld {
 public:
  using Timestamp = patina::mvcc::Timestamp;
  using Rows = std::map<std::string, std::optional<std::string>>;  // nullopt: absent or erased
  using Keys = std::vector<std::string>;

  // A lock of another transaction lives either much shorter or much longer than this time.
  static constexpr std::chrono::milliseconds patience{2000};

  struct Obstacles {
    bool is_changed = false;        // another transaction has committed to a key since the start
    bool has_older_lock = false;    // a live, older transaction has a lock on a key
    bool has_younger_lock = false;  // a live, younger transaction has a lock on a key
    bool has_lasting_lock = false;  // one of these locks may live longer than `patience`
  };

  ContendedWorld();
  ~ContendedWorld();

  void lock(Dice& dice);
  void decide(Dice& dice);
  void wait(Dice& dice);
  void compare();

  static std::string draw_key(Dice& dice);
  Rows draw_writes(Dice& dice);  // one to three keys, with values that were never used before
  static std::string show(const Rows& writes);
  static Keys keys_of(const Rows& writes);

  void mark_start();
  void begin_call(Dice& dice);
  // `outcome` is nullopt if the call has reported no outcome. The call may then have committed or
  // not.
  void end_call(const Rows& writes = {},
                const std::optional<patina::mvcc::TransactionOutcome>& outcome = std::nullopt);
  Obstacles obstacles(const Rows& writes, Timestamp start);
  Kinds kinds(const Keys& keys);

  Rows committed;  // the newest values
  // If true, one request of the current call and all later ones get no answer.
  bool is_silent = false;

 private:
  struct Other {
    enum Kind { ordinary, prolonged, pessimistic, without_primary };
    Kind kind;
    Timestamp start;
    std::string primary;
    Rows writes;
    std::uint64_t end_ms;  // the last millisecond in which the transaction is alive
  };

  std::optional<patina::mvcc::Lock> lock_at(const std::string& key) const;
  bool take_locks(const Other& other);
  void apply(Timestamp start, const Rows& writes);
  void check_cleaned_up(const std::map<Timestamp, std::string>& primaries) const;

  std::vector<Other> undecided_;
  std::set<Timestamp> committed_starts_;
  Timestamp start_;                      // just before the start of the tested transaction
  std::vector<Timestamp> older_starts_;  // unused timestamps before `start_`
  std::set<std::string> changed_;        // the keys that have changed since `start_`
  std::size_t values_ = 0;
  std::size_t first_request_ = 0;  // the index of the current call's first request
  bool is_lossy_ = false;
};

}  // namespace testkit
