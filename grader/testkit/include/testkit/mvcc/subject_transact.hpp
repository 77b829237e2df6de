// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's transact() (task 4e), so that editing it recompiles only one source file, and
// not the tests (see subject.hpp).
//
// Interface: subject::transact(service, body, options) calls patina::mvcc::transact, and hands each
// of its transactions to `body` as a subject::Transaction.
// Thread rule: the executor's thread.
#pragma once

#include <testkit/mvcc/subject.hpp>

#include <functional>

namespace testkit::subject {

using Body = std::function<Transaction::Served<void>(Transaction&)>;

Transaction::Served<patina::mvcc::TransactionOutcome> transact(
    patina::mvcc::Service& service, Body body, patina::mvcc::TransactionOptions options = {});

}  // namespace testkit::subject
