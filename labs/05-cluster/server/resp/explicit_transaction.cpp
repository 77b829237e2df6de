// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/explicit_transaction.hpp>

#include <patina/async/patience.hpp>
#include <patina/base/assert.hpp>
#include <patina/mvcc/transaction.hpp>
#include <server/resp/explicit_mode.hpp>
#include <server/resp/session.hpp>
#include <server/resp/transaction_errors.hpp>

namespace patina::resp {

ExplicitTransaction::ExplicitTransaction(const Env& env)
    : env_(env), footprint_(env.budget), share_(env.budget) {
  share_.resize(MemoryBudget::tiny_bytes);
}

ExplicitTransaction::~ExplicitTransaction() { env_.ids->erase(id_); }

bool ExplicitTransaction::has_locked(const std::string& key) const {
  return is_running() && mode_->has_locked(key);
}

Task<std::string> ExplicitTransaction::begin(std::string mode) {
  std::unique_ptr<TransactionMode> chosen = mode_of(mode, env_, footprint_);
  if (!chosen) co_return error(transaction_syntax_error);
  if (cluster::OpenTransactions* const all = env_.cluster.open_transactions())
    entry_ = std::make_unique<cluster::OpenTransaction>(*all);
  const Time now = co_await time_now();
  deadline_ = now + cluster::transaction_age_max;
  const TransactionMode::Begun begun = co_await chosen->begin();
  if (!begun.has_value()) co_return unreachable_reply(env_.cluster, begun.error());
  mode_ = std::move(chosen);
  start_ = mode_->transaction().start();
  if (entry_) {
    entry_->begun(start_);
    entry_->is_explicit = true;
    entry_->client = env_.client;
  }
  id_ = env_.ids->add(*this);
  co_return bulk(id_);
}

Task<std::string> ExplicitTransaction::run(Words words) {
  expire_if_due(co_await time_now());
  if (failure_) co_return *failure_;
  const bool writes = is_locking_read(words) || find_command(words.front())->writes;
  activity_ = Activity::command;
  std::string reply = co_await execute(std::move(words));
  activity_ = Activity::none;
  release_if_failed();
  expire_if_due(co_await time_now());  // GC may have removed versions during the read
  if (failure_) co_return *failure_;
  if (writes && reply.starts_with('-')) fail(reply);
  co_return reply;
}

Task<std::string> ExplicitTransaction::execute(Words words) {
  std::optional<std::string> refusal = co_await mode_->prepare(words);
  if (refusal) co_return std::move(*refusal);
  if (is_locking_read(words)) words.resize(2);
  DataScope scope{mode_->transaction(), env_.cursors, footprint_, entry_.get()};
  scope.protocol = env_.connection.protocol();
  DataReply reply = co_await run_data(scope, words);
  if (!reply.has_value()) co_return unreachable_reply(env_.cluster, reply.error());
  co_return std::move(reply.value());
}

Task<std::string> ExplicitTransaction::commit() {
  expire_if_due(co_await time_now());
  if (failure_) co_return *failure_;
  if (entry_) entry_->begun(start_);  // forgets the errors of earlier reads
  activity_ = Activity::commit;
  const mvcc::TransactionOutcome outcome = co_await mode_->commit();
  if (outcome.kind == mvcc::TransactionOutcome::committed) co_return simple("OK");
  co_return mode_->failure(outcome, entry_.get());
}

Task<std::string> ExplicitTransaction::rollback() {
  activity_ = Activity::command;
  if (mode_) co_await mode_->rollback();
  co_return simple("OK");
}

void ExplicitTransaction::fail(const std::string& cause) {
  PATINA_ASSERT(!is_committing(), "nobody calls a transaction failed that may still commit");
  if (!failure_) failure_ = aborted_reply(cause);
  release_if_failed();
}

void ExplicitTransaction::expire_if_due(Time now) {
  if (!is_running() || (now < deadline_ && !(entry_ && entry_->is_too_old()))) return;
  failure_ = expired_reply();
  release_if_failed();
}

bool ExplicitTransaction::is_node_stopping(Context& context) {
  return entry_ && entry_->node_stops().poll(context).is_ready();
}

// A command that is in progress still uses the mode, and calls this again when it has ended.
void ExplicitTransaction::release_if_failed() {
  if (!failure_ || activity_ != Activity::none) return;
  mode_.reset();
  entry_.reset();
  footprint_.clear_writes();
  share_.resize(0);
}

}  // namespace patina::resp
