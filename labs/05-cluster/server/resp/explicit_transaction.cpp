// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/explicit_transaction.hpp>

#include <patina/mvcc/transaction.hpp>
#include <server/resp/session.hpp>
#include <server/resp/transaction_errors.hpp>

namespace patina::resp {

bool is_locking_read(const Words& words) {
  return words.size() == 4 && upper(words[0]) == "GET" && upper(words[2]) == "FOR" &&
         upper(words[3]) == "UPDATE";
}

struct ExplicitTransaction::Running {
  std::unique_ptr<cluster::OpenTransaction> entry;
  std::optional<mvcc::Transaction> transaction;
  Time deadline{};
};

ExplicitTransaction::ExplicitTransaction(Env env) : env_(std::move(env)) {}
ExplicitTransaction::~ExplicitTransaction() = default;

mvcc::Timestamp ExplicitTransaction::start() const {
  return running_ ? running_->transaction->start() : mvcc::Timestamp{};
}

Task<std::string> ExplicitTransaction::begin(Words words) {
  if (running_) co_return error("ERR a transaction is open already");
  if (words.size() > 1) co_return error("ERR syntax error");
  end();
  auto running = std::make_unique<Running>();
  if (cluster::OpenTransactions* const all = env_.cluster.open_transactions())
    running->entry = std::make_unique<cluster::OpenTransaction>(*all);
  const Time now = co_await time_now();
  running->deadline = now + cluster::transaction_age_max;
  mvcc::TransactionOptions options;
  options.background = &env_.executor;
  auto transaction = co_await mvcc::Transaction::begin(env_.service, options);
  if (!transaction.has_value()) co_return unreachable_reply(env_.cluster, transaction.error());
  running->transaction.emplace(std::move(transaction.value()));
  running_ = std::move(running);
  if (running_->entry) {
    running_->entry->begun(start());
    running_->entry->is_explicit = true;
  }
  co_return simple("OK");
}

Task<std::string> ExplicitTransaction::run(Words words) {
  expire_if_due(co_await time_now());
  if (failure_) co_return *failure_;
  if (is_locking_read(words)) co_return error("ERR FOR UPDATE needs BEGIN PESSIMISTIC");
  DataReply reply = co_await env_.run_data(*running_->transaction, running_->entry.get(), words);
  expire_if_due(co_await time_now());  // garbage collection may have overtaken the read
  if (failure_) co_return *failure_;
  if (!reply.has_value()) co_return unreachable_reply(env_.cluster, reply.error());
  co_return std::move(reply.value());
}

Task<std::string> ExplicitTransaction::commit() {
  if (!is_open()) co_return error("ERR COMMIT without BEGIN");
  expire_if_due(co_await time_now());
  std::string reply = failure_.value_or(simple("OK"));
  if (running_) {
    if (running_->entry) running_->entry->begun(start());  // forgets the errors of earlier reads
    const mvcc::TransactionOutcome outcome = co_await running_->transaction->commit();
    if (outcome.kind != mvcc::TransactionOutcome::committed)
      reply = failure_reply(
          env_.cluster, running_->entry.get(), outcome,
          "CONFLICT " + outcome.key + " was changed by another transaction: begin again");
  }
  end();
  co_return reply;
}

Task<std::string> ExplicitTransaction::rollback() {
  if (!is_open()) co_return error("ERR ROLLBACK without BEGIN");
  end();
  co_return simple("OK");
}

Task<void> ExplicitTransaction::expire_in_time() {
  if (!running_) co_return;
  const Time deadline = running_->deadline;
  co_await sleep_until(deadline);
  expire_if_due(deadline);
}

void ExplicitTransaction::expire_if_due(Time now) {
  if (!running_) return;
  if (now < running_->deadline && !(running_->entry && running_->entry->is_too_old())) return;
  end();
  failure_ = expired_reply();
}

void ExplicitTransaction::end() {
  running_.reset();
  failure_.reset();
  env_.footprint.clear_writes();
}

}  // namespace patina::resp
