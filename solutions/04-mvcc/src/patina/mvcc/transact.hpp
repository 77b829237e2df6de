// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4e, third part: transact, a transaction that begins again after a conflict.
//
//   const auto outcome = co_await transact(service, [](Transaction& transaction) -> Task<...> {
//     transaction.put("k", "v");
//     co_return {};
//   });
//
// Thread rule: the executor's thread.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/transaction.hpp>

#include <utility>

namespace patina::mvcc {

// Runs `body`, a function Task<Result<void, Unreachable>>(Transaction&), and commits. After a
// conflict it begins again with a new timestamp, so `body` must be safe to run more than once.
// Never after `undetermined`: what was committed would be done twice.
// Between two tries it backs off (Patience), and after `options.patience` it gives the last
// conflict. Each transaction gets `options`.
// Unreachable, also if `body` gives it: nothing has happened.
template <class Body>
Task<Result<TransactionOutcome, Unreachable>> transact(Service& service, Body body,
                                                       TransactionOptions options = {}) {
  // BEGIN SOLUTION(4e)
  // STUB: static_cast<void>(service);
  // STUB: static_cast<void>(body);
  // STUB: static_cast<void>(options);
  // STUB: not_implemented("4e", "begin, run the body, commit; and again after a conflict");
  // STUB: co_return TransactionOutcome();
  Patience patience(options.patience);
  for (;;) {
    auto transaction = co_await Transaction::begin(service, options);
    if (!transaction.has_value()) co_return unexpected(std::move(transaction).error());
    const auto done = co_await body(*transaction);
    if (!done.has_value()) co_return unexpected(done.error());
    TransactionOutcome outcome = co_await transaction->commit();
    if (outcome.kind != TransactionOutcome::Kind::conflict) co_return outcome;
    // Jitter: the losers of a hot key would otherwise wake together, and only one could win.
    const bool is_patient = co_await patience.jittered_pause(transaction->start().value());
    if (!is_patient) co_return outcome;
  }
  // END SOLUTION
}

}  // namespace patina::mvcc
