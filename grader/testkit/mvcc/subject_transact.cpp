// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/subject_transact.hpp>

#include <patina/mvcc/transact.hpp>
#include <testkit/mvcc/subject_impl.hpp>

#include <memory>

namespace testkit::subject {

Transaction::Served<patina::mvcc::TransactionOutcome> transact(
    patina::mvcc::Service& service, Body body, patina::mvcc::TransactionOptions options) {
  const auto adapter = [&body](patina::mvcc::Transaction& begun) -> Transaction::Served<void> {
    Transaction borrowed(std::make_unique<Transaction::Impl>(&begun));
    co_return co_await body(borrowed);
  };
  co_return co_await patina::mvcc::transact(service, adapter, options);
}

}  // namespace testkit::subject
