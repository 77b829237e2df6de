// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Console: what is typed, or stands in a script, done to a store.
//
// Interface:
//   Console(executor, service, engine, print, is_read_only)
//   run(line)          does it; false if that was the last one
//   prompt()           says whether a transaction is open
//   has_broken_transaction()   has a command ever failed while a transaction was open?
//   end_input()        fails if a transaction is still open, since its writes are dropped
//   exit_code()        1 if a line made no sense, or was not done
//
// Between `begin` and `commit` all commands belong to one transaction. Every other command is one
// by itself, and is tried again after a conflict. Each command needs only the tasks that it shows:
// by_hand.cpp has those that work before there is a client (task 4e). Thread rule: the executor's
// thread.
#pragma once

#include <patina/executor.hpp>
#include <patina/mvcc/transact.hpp>
#include <patina/storage/engine.hpp>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace kv {

class Console {
 public:
  using Print = std::function<void(const std::string& line)>;

  Console(patina::Executor& executor, patina::mvcc::Service& service,
          patina::storage::Engine& engine, Print print, bool is_read_only)
      : executor_(executor),
        service_(service),
        engine_(engine),
        print_(std::move(print)),
        is_read_only_(is_read_only) {}

  bool run(const std::string& line);
  std::string prompt() const { return transaction_ ? "patina*> " : "patina> "; }
  bool has_broken_transaction() const { return has_broken_transaction_; }
  void end_input();
  int exit_code() const { return exit_code_; }

 private:
  using Words = std::vector<std::string>;
  using Transaction = patina::mvcc::Transaction;
  using Timestamp = patina::mvcc::Timestamp;
  using Tried = patina::Result<void, patina::mvcc::Unreachable>;
  using Body = std::function<patina::Task<Tried>(Transaction&)>;
  struct Command;
  static const std::vector<Command>& commands();
  void run(const Command& command, const Words& words);

  void begin(const Words&);
  void get(const Words& words);
  void put(const Words& words);
  void erase(const Words& words);
  void scan(const Words& words);
  void commit(const Words& words);
  void rollback(const Words&);
  void help(const Words&);

  // by_hand.cpp
  void bytes(const Words& words);
  void example(const Words&);
  void history(const Words& words);
  void lanes(const Words& words);
  void lock(const Words& words);
  void check(const Words& words);
  void wait(const Words& words);
  void crowd(const Words& words);
  void get_past(const std::string& key, Timestamp at);
  void scan_past(const patina::mvcc::Range& range, Timestamp at);
  void commit_locked(Timestamp start);
  std::optional<Timestamp> now();
  // Of a command's last word; none: it is no moment, or one that has not come yet.
  std::optional<Timestamp> past_moment(const std::string& word);
  template <class Asked>
  std::optional<typename Asked::Answer> answer_to(Asked question);

  // In the open transaction, or in one for this alone.
  void in_transaction(bool writes, const Body& body);
  void tell(const patina::mvcc::TransactionOutcome& outcome);
  void print(const std::vector<std::string>& lines) {
    for (const std::string& line : lines) print_(line);
  }
  void fail(const std::string& why);

  patina::Executor& executor_;
  patina::mvcc::Service& service_;
  patina::storage::Engine& engine_;
  Print print_;
  const bool is_read_only_;                 // then no command writes, and none waits for a lock
  std::optional<Transaction> transaction_;  // between begin and commit
  bool has_broken_transaction_ = false;
  int exit_code_ = 0;
};

}  // namespace kv
