// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What clients did in transactions, and what they were told. isolation.hpp judges it.
//
// Interface:
//   history.begin(client, at)        a transaction begins; `at` is a tick of any clock
//   t.append("x", 1)                 lists: adds a value at the end,
//   t.read("x", {1, 2})                     and reads the whole list
//   t.put("x", 1)                    registers: replaces the value,
//   t.get("x", 1), t.get("x", {})           and reads it, or that there is none
//   t.commit(at)                     the client was told that it has committed,
//   t.abort(at)                        or that it has not and will not,
//   t.lose(at)                         or never learned which: it may count either way
//   t.began(at)                      of an explicit transaction: BEGIN has returned,
//   t.committing(at)                   and COMMIT is about to be sent
//   t.start_timestamp(7), t.commit_timestamp(9)   if the store tells them
//
// Operations stand in the order in which the client made them. A read is written down when it is
// answered, and a read without an answer is left out. A transaction that never ends counts as lost.
//
// Invariants: a key is a list or a register. A value is written to a key once in the whole history:
// a client that tries again after an abort writes a new value. All keys are empty at first, and
// nothing is erased. Timestamps, if given, are those by which the store orders: a transaction reads
// what was committed at its start timestamp or before it.
// Thread rule: one thread. A Transaction is used while its history lives; the history may be moved.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace testkit::isolation {

using Value = std::int64_t;

struct Operation {
  enum class Kind { append, read, put, get };
  Kind kind;
  std::string key;
  std::vector<Value> values;  // what was written, or read; a register without a value has none

  bool is_write() const { return kind == Kind::append || kind == Kind::put; }
  bool is_of_list() const { return kind == Kind::append || kind == Kind::read; }
};

enum class Outcome { undetermined, committed, aborted };

struct TransactionRecord {
  static constexpr std::uint64_t never = UINT64_MAX;
  std::uint32_t number = 0;  // 1, 2, ... in the order in which they were begun
  std::uint32_t client = 0;
  std::uint64_t begins = 0;
  std::uint64_t ends = never;
  Outcome outcome = Outcome::undetermined;
  std::optional<std::uint64_t> start_timestamp;
  std::optional<std::uint64_t> commit_timestamp;
  std::vector<Operation> operations;
  std::optional<std::uint64_t> began = {};       // its snapshot is taken by then
  std::optional<std::uint64_t> committing = {};  // it has not committed before
};

// A client's hold on its transaction: small, to be copied and kept.
class Transaction {
 public:
  explicit Transaction(TransactionRecord& record) : record_(&record) {}
  std::uint32_t number() const { return record_->number; }

  void append(std::string key, Value value);
  void read(std::string key, std::vector<Value> list);
  void put(std::string key, Value value);
  void get(std::string key, std::optional<Value> value);

  void began(std::uint64_t at);
  void committing(std::uint64_t at);
  void commit(std::uint64_t at) { end(Outcome::committed, at); }
  void abort(std::uint64_t at) { end(Outcome::aborted, at); }
  void lose(std::uint64_t at) { end(Outcome::undetermined, at); }
  void start_timestamp(std::uint64_t timestamp) { record_->start_timestamp = timestamp; }
  void commit_timestamp(std::uint64_t timestamp) { record_->commit_timestamp = timestamp; }

 private:
  void add(Operation operation);
  void end(Outcome outcome, std::uint64_t at);

  TransactionRecord* record_;
};

class IsolationHistory {
 public:
  IsolationHistory() = default;
  IsolationHistory(IsolationHistory&&) = default;
  IsolationHistory& operator=(IsolationHistory&&) = default;

  Transaction begin(std::uint32_t client, std::uint64_t at);
  // Transaction 1 is the first.
  const std::deque<TransactionRecord>& transactions() const { return transactions_; }

 private:
  std::deque<TransactionRecord> transactions_;  // which stay where they are
};

std::string words_of(const Operation& operation);       // "reads x = [1, 2]"
std::string words_of(const TransactionRecord& record);  // "T3: client 1, ticks 10 to 20, ..."

}  // namespace testkit::isolation
