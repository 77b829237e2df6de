// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/retry_loop.hpp>

#include <patina/async/patience.hpp>
#include <server/resp/abandonment.hpp>
#include <server/resp/explicit_mode.hpp>
#include <server/resp/retry_locks.hpp>
#include <server/resp/transaction_errors.hpp>
#include <server/resp/validating_service.hpp>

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

// Adds the keys that have caused this conflict. Returns true iff that is progress.
bool add_contended(std::set<std::string>& contended, const Retries& retries,
                   const std::string& key) {
  const auto add = [&](const std::string& each) {
    return contended.size() < locks_max && contended.insert(each).second;
  };
  bool is_progress = add(key);
  if (retries.validating == nullptr) return is_progress;
  for (const std::string& stale : retries.validating->stale())
    if (add(stale) && retries.validating->has_read_by_name(stale)) is_progress = true;
  return is_progress;
}

std::string last_failure(const Retries& retries, const mvcc::TransactionOutcome& outcome) {
  const bool is_final = retries.entry != nullptr && retries.entry->is_error_final;
  if (outcome.kind == mvcc::TransactionOutcome::conflict && !is_final &&
      retries.validating != nullptr && !retries.validating->stale().empty())
    return error(
        "CONFLICT others changed what this transaction had read, each time, and nothing is "
        "committed. The last change was to " +
        *retries.validating->stale().begin());
  return failure_reply(retries.commands, retries.entry, outcome,
                       "CONFLICT others were faster, each time: " + outcome.key);
}

}  // namespace

Task<ErrorReply> commit_with_retries(const Retries& retries, const RunAttempt& attempt) {
  std::set<std::string> contended;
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
    const bool is_progress = add_contended(contended, retries, outcome.key);
    if (conflicts == 0 || is_progress) deadline = now + retries.options.patience;
    if (outcome.kind == mvcc::TransactionOutcome::undetermined || now >= deadline ||
        (retries.entry != nullptr && retries.entry->is_error_final))
      co_return last_failure(retries, outcome);
  }
}

}  // namespace patina::resp
