// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ContendedWorld: three keys on which other clients leave locks of every kind, and a network that
// fails at random. It is the surroundings of a generated test of the client (4e).
//
// Interface:
//   lock(dice), decide(dice), wait(dice)   operations of a sequence (sequences.hpp): another
//                                 transaction locks keys; one ends on its primary key; time passes
//   compare()                     no lock of a live transaction is gone
//   mark_start()                  just before the transaction under test begins
//   begin_call(dice)              draws the faults that the client's next call meets
//   end_call(writes, outcome)     finds out what the call has committed, and checks its outcome
//   obstacles(writes, start)      what is in the way of a commit
//   kinds(keys)                   the kinds of state that these keys are in (reach.hpp)
//
// Locks of an async commit and collected history are left out: a store answers about these with the
// code of tasks 4h and 4j, and the contract of 4e says nothing about them.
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
  using Rows = std::map<std::string, std::optional<std::string>>;  // none: no value, or an erase
  using Keys = std::vector<std::string>;

  // A lock of another transaction lives for much less than this, or for much longer.
  static constexpr std::chrono::milliseconds patience{2000};

  struct Obstacles {
    bool is_changed = false;        // another transaction has committed to a key since the start
    bool has_older_lock = false;    // of a live transaction
    bool has_younger_lock = false;  // likewise
    bool has_lasting_lock = false;  // one of these may outlast the patience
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
  // `outcome` is none if the call has told nothing, and then nothing is known.
  void end_call(const Rows& writes = {},
                const std::optional<patina::mvcc::TransactionOutcome>& outcome = std::nullopt);
  Obstacles obstacles(const Rows& writes, Timestamp start);
  Kinds kinds(const Keys& keys);

  Rows committed;          // the newest values
  bool is_silent = false;  // at some point of this call, the answers stop for good

 private:
  struct Other {
    enum Kind { ordinary, prolonged, pessimistic, without_primary };
    Kind kind;
    Timestamp start;
    std::string primary;
    Rows writes;
    std::uint64_t end_ms;  // the last millisecond in which it is alive
  };

  std::optional<patina::mvcc::Lock> lock_at(const std::string& key) const;
  bool take_locks(const Other& other);
  void apply(Timestamp start, const Rows& writes);
  void check_cleaned_up(const std::map<Timestamp, std::string>& primaries) const;

  std::vector<Other> undecided_;
  std::set<Timestamp> committed_starts_;
  Timestamp start_;                      // just before that of the transaction under test
  std::vector<Timestamp> older_starts_;  // unused, and before `start_`
  std::set<std::string> changed_;        // since `start_`
  std::size_t values_ = 0;
  std::size_t first_request_ = 0;  // of this call
  bool is_lossy_ = false;
};

}  // namespace testkit
