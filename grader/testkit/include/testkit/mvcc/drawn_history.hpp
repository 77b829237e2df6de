// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Three keys with random rows of every kind that lab 04 can leave, and one transaction among them.
// That includes the rows of later tasks: pessimistic locks (4g), the locks of an async commit (4h)
// and collected history (4j).
//
// Interface:
//   const DrawnHistory rows(dice);    draws the rows, and tells them in steps
//   DrawnHistory(dice, draw)          the same, but the function `draw` fills the public fields
//   rows.keys                         the model: a KeyHistory for each key, in order
//   rows.view()                       the same rows in an engine
//   rows.expect(batch, after)         the batch turns `keys` into `after`. The rows stay as they
//                                     are, so each request of a case meets the same ones
//   rows.expect_rows(batch, after)    the same, but the batch may write a row that does not change
//   rows.select(named).kinds()        the kinds of state that these keys are in (reach.hpp)
//
// Invariant: only what can happen is drawn. A key has one lock or one record of a transaction at
// most, and a committed transaction has a lock or a commit record on each key.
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
  std::optional<patina::mvcc::Lock> lock;        // as decode_lock gives it: without `secondaries`
  bool is_async = false;                         // the lock's row has the later field of task 4h
  std::vector<Entry> records;                    // the newest first
  std::map<Timestamp, std::string> long_values;  // by the start of their transactions
  std::vector<std::string> secondaries = {"other"};  // in 4h's field, on the primary key
};

class DrawnHistory {
 public:
  using Timestamp = patina::mvcc::Timestamp;
  using Keys = std::vector<KeyHistory>;
  using Named = std::vector<std::size_t>;  // indices of `keys`

  explicit DrawnHistory(Dice& dice);
  DrawnHistory(Dice& dice, void (*draw)(DrawnHistory& rows, Dice& dice));
  ~DrawnHistory();

  // For a `draw`: removes the locks of others, and their later commits on keys without a lock.
  void remove_obstacles();

  // One to three keys, each once, in any order.
  static Named draw_named(Dice& dice);
  // At or next to a timestamp of some row, or after all. Not before the safepoint, nor `newest`.
  Timestamp draw_moment(Dice& dice) const;
  // True, unless shrinking finds that the case also fails without the request that was just drawn.
  static bool is_needed(Dice& dice) { return dice.next() != 0; }

  // Leaves out the keys on which the transaction has a pessimistic lock.
  Named without_held(Named named) const;
  std::vector<std::string> names(const Named& named) const;
  std::string show(const Named& named) const;
  static std::string show_time(Timestamp moment);

  const patina::storage::View& view() const { return *view_; }
  void expect(const patina::storage::Batch& batch, const Keys& after) const;
  void expect_rows(const patina::storage::Batch& batch, const Keys& after) const;
  // A new engine with these rows, to which the batch was written.
  std::unique_ptr<patina::storage::Engine> engine_after(const patina::storage::Batch& batch) const;
  static std::optional<patina::mvcc::Lock> lock_in(const patina::storage::Batch& batch,
                                                   const std::string& key);

  struct Selection {
    const DrawnHistory& rows;
    const Named& named;
    Kinds kinds() const;
  };
  Selection select(const Named& named) const { return {*this, named}; }

  Timestamp start;           // of the transaction
  Timestamp commit;          // at or after the min_commit of its locks, except pessimistic ones
  std::uint64_t ttl_ms = 0;  // of its locks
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
