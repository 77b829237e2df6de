// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Defines Impl, the hidden implementation of subject::Transaction (see subject.hpp). Only
// subject.cpp and subject_transact.cpp may include this header.
//
// Interface: Impl(std::move(transaction)) owns the transaction; Impl(&transaction) borrows it.
// Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/transaction.hpp>
#include <testkit/mvcc/asking.hpp>
#include <testkit/mvcc/subject.hpp>

#include <optional>
#include <utility>

namespace testkit::subject {

struct Transaction::Impl {
  explicit Impl(patina::mvcc::Transaction&& begun) : owned(std::move(begun)), target(*owned) {}
  explicit Impl(patina::mvcc::Transaction* borrowed) : target(*borrowed) {}
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;

  std::optional<patina::mvcc::Transaction> owned;
  patina::mvcc::Transaction& target;
};

}  // namespace testkit::subject
