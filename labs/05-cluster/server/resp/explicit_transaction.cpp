// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/explicit_transaction.hpp>

#include <patina/mvcc/transaction.hpp>
#include <server/resp/explicit_mode.hpp>
#include <server/resp/session.hpp>
#include <server/resp/transaction_errors.hpp>

namespace patina::resp {

bool is_locking_read(const Words& words) {
  return words.size() == 4 && upper(words[0]) == "GET" && upper(words[2]) == "FOR" &&
         upper(words[3]) == "UPDATE";
}

struct ExplicitTransaction::Running {
  std::unique_ptr<cluster::OpenTransaction> entry;
  std::unique_ptr<TransactionMode> mode;
  Time deadline{};
};

ExplicitTransaction::ExplicitTransaction(Env env) : env_(std::move(env)) {}
ExplicitTransaction::~ExplicitTransaction() = default;

mvcc::Timestamp ExplicitTransaction::start() const {
  return running_ ? running_->mode->transaction().start() : mvcc::Timestamp{};
}

Task<std::string> ExplicitTransaction::begin(Words words) {
  if (running_) co_return error("ERR a transaction is open already");
  auto running = std::make_unique<Running>();
  running->mode = mode_of(words, env_);
  if (!running->mode)
    co_return error("ERR syntax error: try BEGIN, BEGIN PESSIMISTIC or BEGIN SERIALIZABLE");
  end();
  if (cluster::OpenTransactions* const all = env_.cluster.open_transactions())
    running->entry = std::make_unique<cluster::OpenTransaction>(*all);
  const Time now = co_await time_now();
  running->deadline = now + cluster::transaction_age_max;
  const TransactionMode::Begun begun = co_await running->mode->begin();
  if (!begun.has_value()) co_return fail(unreachable_reply(env_.cluster, begun.error()));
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
  if (!running_) co_return misplaced_locking_read();
  TransactionMode& mode = *running_->mode;
  const std::optional<TransactionMode::Refusal> refusal = co_await mode.prepare(words);
  if (refusal && refusal->aborts) {
    co_await mode.rollback();
    end();
    failure_ = refusal->reply;
  }
  if (refusal) co_return refusal->reply;
  if (is_locking_read(words)) words.resize(2);
  DataReply reply = co_await env_.run_data(mode.transaction(), running_->entry.get(), words);
  expire_if_due(co_await time_now());  // GC may have removed versions during the read
  if (failure_) co_return *failure_;
  const bool is_lost = !reply.has_value() || reply.value().starts_with("-TRYAGAIN");
  std::string text =
      reply.has_value() ? std::move(reply.value()) : unreachable_reply(env_.cluster, reply.error());
  if (is_lost && find_command(words.front())->writes) co_return fail(std::move(text));
  co_return text;
}

std::string ExplicitTransaction::fail(std::string reply) {
  end();
  failure_ = aborted_reply(reply);
  return reply;
}

Task<std::string> ExplicitTransaction::commit() {
  if (!is_open()) co_return error("ERR COMMIT without BEGIN");
  expire_if_due(co_await time_now());
  std::string reply = failure_.value_or(simple("OK"));
  if (running_) {
    if (running_->entry) running_->entry->begun(start());  // forgets the errors of earlier reads
    const mvcc::TransactionOutcome outcome = co_await running_->mode->commit();
    if (outcome.kind != mvcc::TransactionOutcome::committed)
      reply = running_->mode->failure(outcome, running_->entry.get());
  }
  end();
  co_return reply;
}

Task<std::string> ExplicitTransaction::rollback() {
  if (!is_open()) co_return error("ERR ROLLBACK without BEGIN");
  if (running_) co_await running_->mode->rollback();
  end();
  co_return simple("OK");
}

Task<void> ExplicitTransaction::expire_in_time() {
  if (!running_) co_return;
  const Time deadline = running_->deadline;
  if (running_->entry) {
    const Time now = co_await time_now();
    const auto stops = co_await timeout(deadline - now, running_->entry->node_stops());
    if (stops.has_value()) fail(error("UNREACHABLE this node is stopping"));
  } else {
    co_await sleep_until(deadline);
  }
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
