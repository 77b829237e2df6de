// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Hides the learner's Transaction (task 4e) behind a pointer (the pimpl idiom), so that editing it
// recompiles only subject.cpp, and not the tests.
//
// Interface:
//   subject::Transaction      has the functions of patina::mvcc::Transaction. Each calls the one of
//                             the same name, and does nothing else
//
// Invariants: this header includes none of the headers that a learner edits in lab 04. The same
// holds for the other wrappers. Each has its own header, so that a test program contains only the
// tasks that it needs: subject_transact.hpp, subject_async.hpp, subject_serializable.hpp and
// subject_collector.hpp.
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/client.hpp>
#include <patina/mvcc/service.hpp>

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace testkit::subject {

class Transaction {
 public:
  template <class T>
  using Served = patina::Task<patina::Result<T, patina::mvcc::Unreachable>>;
  struct Impl;  // subject_impl.hpp

  static Served<Transaction> begin(patina::mvcc::Service& service,
                                   patina::mvcc::TransactionOptions options = {});
  explicit Transaction(std::unique_ptr<Impl> impl);
  Transaction(Transaction&& other) noexcept;
  Transaction& operator=(Transaction&& other) noexcept;
  ~Transaction();

  patina::mvcc::Timestamp start() const;
  Served<std::optional<std::string>> get(std::string key);
  Served<std::vector<patina::mvcc::Pair>> scan(patina::mvcc::Range range);
  void put(std::string key, std::string value);
  void erase(std::string key);
  void rollback();
  patina::Task<patina::mvcc::TransactionOutcome> commit();

 private:
  std::unique_ptr<Impl> impl_;  // null: moved from
};

}  // namespace testkit::subject
