// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// DrawnHistory draws random stored rows for three keys, and one transaction whose requests are
// tested on those rows. The rows are of every kind that lab 04 can write. That includes the rows of
// later tasks: pessimistic locks (4g), the locks of an async commit (4h) and collected history
// (4j).
//
// Interface:
//   const DrawnHistory rows(dice);    draws the rows, and describes them in steps of the test
//   DrawnHistory(dice, draw)          the same, but the function `draw` fills the public fields
//   rows.keys                         the model: a KeyHistory for each key, in order
//   rows.view()                       the same rows in an engine
//   rows.expect(batch, after)         checks that the batch turns `keys` into `after`. The rows are
//                                     not changed, so each request of a case sees the same rows
//   rows.expect_rows(batch, after)    the same, but the batch may write a row that does not change
//   rows.select(named).kinds()        the kinds of state that these keys are in (reach.hpp)
//
// Invariant: only reachable states are drawn. A key has at most one lock or one record of each
// transaction, and a committed transaction has a lock or a commit record on each of its keys.
// Thread rule: one thread.
#pragma once

#include <patina/mvcc/requests.hpp>
#include <patina/storage/engine.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace testkit::mvcc {

struct KeyHistory {
  using Timestamp = patina::mvcc::Timestamp;
  using Value = std::optional<std::string>;  // none: an erase

  struct Entry {
    Timestamp at;
    patina::mvcc::Record record;
  };

  KeyHistory();
  KeyHistory(const KeyHistory& other);
  KeyHistory& operator=(const KeyHistory& other);
  ~KeyHistory();

  bool is_locked_by(Timestamp start) const;
  bool is_held_by(Timestamp start) const;  // with a pessimistic lock
  const Entry* record_of(Timestamp start) const;
  const Entry* commit_of(Timestamp start) const;
  const Entry* version_at(Timestamp at) const;  // the newest put or erase at or before `at`
  Value value_at(Timestamp at) const;
  patina::mvcc::Mutation mutation() const;

  void add_lock(patina::mvcc::Lock fields, const Value& value);  // sets kind and short_value
  void add_commit(Timestamp start, Timestamp at, const Value& value);
  void commit_lock(Timestamp at);
  void roll_back(Timestamp start);

  std::string name;
  Value written;                                 // what the transaction writes to this key
  std::optional<patina::mvcc::Lock> lock;        // its `secondaries` field is left empty
  bool is_async = false;                         // the lock is an async-commit lock (task 4h)
  std::vector<Entry> records;                    // the newest first
  std::map<Timestamp, std::string> long_values;  // keyed by their transaction's start timestamp
  // The secondary keys that are stored in the primary key's async-commit lock (task 4h).
  std::vector<std::string> secondaries = {"other"};
};

class DrawnHistory {
 public:
  using Timestamp = patina::mvcc::Timestamp;
  using Keys = std::vector<KeyHistory>;
  using Named = std::vector<std::size_t>;  // indices of `keys`

  explicit DrawnHistory(Dice& dice);
  DrawnHistory(Dice& dice, void (*draw)(DrawnHistory& rows, Dice& dice));
  ~DrawnHistory();

  // For use in a `draw` function. On each key that the transaction has not locked, removes any
  // other transaction's lock, and the commits that others made after `start`.
  void remove_obstacles();

  // One to three keys, each once, in any order.
  static Named draw_named(Dice& dice);
  // Draws a timestamp at or just before that of some row, or after all rows. The result is never
  // before the safepoint, and is never the special timestamp `newest`.
  Timestamp draw_moment(Dice& dice) const;
  // Call it after drawing a request, and skip the request if it returns false. It normally returns
  // true. While a failing case is shrunk, it returns false to try the case without that request.
  static bool is_needed(Dice& dice) { return dice.next() != 0; }

  // Leaves out the keys on which the transaction has a pessimistic lock.
  Named without_held(Named named) const;
  std::vector<std::string> names(const Named& named) const;
  std::string show(const Named& named) const;
  static std::string show_time(Timestamp moment);

  const patina::storage::View& view() const { return *view_; }
  void expect(const patina::storage::Batch& batch, const Keys& after) const;
  void expect_rows(const patina::storage::Batch& batch, const Keys& after) const;
  // Returns a new engine that holds the drawn rows with `batch` applied to them.
  std::unique_ptr<patina::storage::Engine> engine_after(const patina::storage::Batch& batch) const;
  static std::optional<patina::mvcc::Lock> lock_in(const patina::storage::Batch& batch,
                                                   const std::string& key);

  struct Selection {
    const DrawnHistory& rows;
    const Named& named;
    Kinds kinds() const;
  };
  Selection select(const Named& named) const { return {*this, named}; }

  Timestamp start;           // the start timestamp of the transaction
  Timestamp commit;          // its commit timestamp: >= min_commit of its non-pessimistic locks
  std::uint64_t ttl_ms = 0;  // the time to live of the transaction's locks
  std::size_t primary = 0;
  Timestamp safepoint;  // 0: nothing was collected
  Keys keys;

 private:
  patina::storage::Batch drawn_;  // a put for each row
  std::unique_ptr<patina::storage::Engine> engine_;
  std::unique_ptr<patina::storage::View> view_;
};

// Draws the public fields of `rows`, for its constructor (history_draws.cpp).
void draw_history(DrawnHistory& rows, Dice& dice);

}  // namespace testkit::mvcc
