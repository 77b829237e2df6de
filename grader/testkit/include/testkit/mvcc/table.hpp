// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Table: an engine in memory whose rows are written and compared as text, for tests of lab 04.
//
// Interface:
//   Table table("a put 10@20 x; a lock erase 30");
//   table.add("b rollback 10")
//   table.text()                      all rows in this notation, the locks and newest records first
//   table.view()
//   table.apply(prewrite(*table.view(), request, newest_read))   writes the batch; the answer
//
// A row is a key and one of these. Timestamps are plain numbers, and the primary key is "a" unless
// a lock ends in "of KEY".
//   put 10@20 x     transaction 10 wrote x, and was committed at 20
//   erase 10@20     it erased the key
//   rollback 10     it was rolled back
//   lock put 10 x   it is under way; "lock erase 10" too
//   lock held 10    it holds the key, and has written nothing yet (4g)
// x*300 is a value of 300 letters. Values above 255 bytes stand in rows of their own, as
// records.hpp says. text() adds "long 10 x*300" for such a row that no lock or record belongs to,
// and "safepoint 10" if one is kept (4j).
//
// Is compiled only into test programs: it encodes with the code under judgement (4a).
// Thread rule: one thread.
#pragma once

#include <patina/mvcc/key.hpp>
#include <patina/mvcc/record.hpp>
#include <patina/mvcc/safepoint.hpp>
#include <patina/mvcc/step.hpp>
#include <testkit/mvcc/noted_engine.hpp>
#include <testkit/mvcc/print.hpp>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>

namespace testkit::mvcc {

using patina::mvcc::Lock;
using patina::mvcc::LockKind;
using patina::mvcc::Record;
using patina::mvcc::RecordKind;
using patina::mvcc::Timestamp;
using patina::storage::Batch;
using patina::storage::Family;

class Table {
 public:
  explicit Table(const std::string& rows = "") { add(rows); }

  void add(const std::string& rows);
  void add_lock(const std::string& key, const Lock& lock);

  std::unique_ptr<patina::storage::View> view() const { return engine_.view(); }

  template <class A>
  A apply(patina::mvcc::Step<A> step) {
    write(step.batch);
    return std::move(step.answer);
  }

  void write(const Batch& batch);

  std::string text() const;

 private:
  void set_up(const Batch& batch);
  // Keeps a short value, and puts a long one into its own row.
  static std::optional<std::string> place(Batch& batch, const std::string& key, Timestamp start,
                                          const std::string& word);
  static void add_row(Batch& batch, const std::string& row);

  NotedEngine engine_;
};

}  // namespace testkit::mvcc
