// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/retry_loop.hpp>

#include <patina/async/patience.hpp>
#include <server/resp/abandonment.hpp>
#include <server/resp/explicit_mode.hpp>
#include <server/resp/retry_locks.hpp>
#include <server/resp/transaction_errors.hpp>

#include <set>

namespace patina::resp {

namespace {

Task<void> wait_unless_abandoned(Task<void> waiting, Abandonment* abandonment) {
  if (abandonment == nullptr) co_return co_await std::move(waiting);
  const Time began = co_await time_now();
  for (Time now = began; !abandonment->gives_up(now);) {
    const auto ended = co_await timeout(Abandonment::check_period, waiting);
    now = co_await time_now();
    abandonment->on_wait(now - began);
    if (ended.has_value()) co_return;
  }
}

}  // namespace

Task<ErrorReply> commit_with_retries(const Retries& retries, const RunAttempt& attempt) {
  std::set<std::string> contended(retries.validated.begin(), retries.validated.end());
  mvcc::Patience backoff(cluster::transaction_age_max);
  Time deadline{};
  for (int conflicts = 0;; ++conflicts) {
    if (conflicts > 0) static_cast<void>(co_await backoff.pause());
    RetryLocks locks(retries.cluster, retries.executor);
    if (conflicts > 1)
      co_await wait_unless_abandoned(locks.acquire(contended, deadline), retries.abandonment);
    auto transaction = co_await mvcc::Transaction::begin(retries.service, retries.options);
    if (!transaction.has_value())
      co_return unreachable_reply(retries.commands, transaction.error());
    locks.pass_to(transaction->start());
    ErrorReply failure = co_await attempt(transaction.value());
    if (failure) co_return failure;
    const mvcc::TransactionOutcome outcome = co_await transaction->commit();
    if (outcome.kind == mvcc::TransactionOutcome::committed) co_return std::nullopt;
    const Time now = co_await time_now();
    const bool is_new = contended.size() < locks_max && contended.insert(outcome.key).second;
    if (conflicts == 0 || is_new) deadline = now + retries.options.patience;
    if (outcome.kind == mvcc::TransactionOutcome::undetermined || now >= deadline ||
        (retries.entry != nullptr && retries.entry->is_error_final))
      co_return failure_reply(retries.commands, retries.entry, outcome,
                              "CONFLICT others were faster, each time: " + outcome.key);
  }
}

}  // namespace patina::resp
