// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of Session that runs transactions: autocommit, MULTI and BEGIN.
#include <server/resp/session.hpp>

#include <patina/async/patience.hpp>
#include <patina/mvcc/transact.hpp>

#include <algorithm>

namespace patina::resp {

std::string Session::unreachable(const mvcc::Unreachable& why) const {
  if (why.is_final) return error("ERR " + why.why);
  const std::string missing = cluster_.missing();
  return error("UNREACHABLE " + (missing.empty() ? why.why : missing));
}

// A Transaction reports every certain failure as a conflict. The entry knows the real cause.
std::string Session::failure(const mvcc::TransactionOutcome& outcome,
                             const std::string& conflict) const {
  if (outcome.kind == mvcc::TransactionOutcome::undetermined)
    return error("UNDETERMINED " + outcome.why);
  if (!entry_ || (entry_->has_met_other && !entry_->is_error_final)) return error(conflict);
  if (entry_->error.empty()) return unreachable({"the transaction's locks expired: begin again"});
  return unreachable({entry_->error, entry_->is_error_final});
}

std::string Session::expired() {
  return error("ERR the transaction was open for " +
               std::to_string(cluster::transaction_age_max.count()) +
               " minutes and has expired, and nothing of it is committed: end it, and begin again");
}

void Session::register_transaction() {
  if (cluster::OpenTransactions* const all = cluster_.open_transactions()) entry_.emplace(*all);
}

void Session::end_transaction() {
  open_.reset();
  queue_.reset();
  entry_.reset();
  footprint_.clear_writes();
  queued_bytes_ = queued_payload_bytes_ = 0;
  has_expired_ = is_queue_bad_ = false;
}

void Session::expire_if_due(Time now) {
  if (now < deadline_ && !(entry_ && entry_->is_too_old())) return;
  const bool is_multi = queue_.has_value();
  end_transaction();
  if (is_multi) queue_.emplace();
  has_expired_ = true;
  release();
}

Task<void> Session::expire_in_time() {
  co_await sleep_until(deadline_);
  if (can_expire()) expire_if_due(deadline_);
}

// A value's size is known only once it is here. One that does not fit is dropped, and read again
// when there is room. A client that reads large values waits for that room beforehand.
Task<std::string> Session::get(const std::string& key) {
  if (key.size() > key_bytes_max) co_return nothing();
  for (bool may_retry = true;; may_retry = false) {
    if (last_get_bytes_ > MemoryBudget::tiny_bytes) {
      const bool has_room = co_await footprint_.wait_for_reply(last_get_bytes_);
      may_retry = may_retry && has_room;
    }
    DataReply reply = co_await get_once(key);
    entry_.reset();
    if (!reply.has_value()) co_return unreachable(reply.error());
    last_get_bytes_ = reply.value().size();
    const Footprint::Refusal refusal = footprint_.add_reply(last_get_bytes_);
    if (!refusal) co_return std::move(reply.value());
    footprint_.clear_reply();
    if (may_retry) continue;
    last_get_bytes_ = 0;
    co_return error(*refusal);
  }
}

// The newest value needs no timestamp. Only where a lock is in the way a transaction must look.
Task<DataReply> Session::get_once(const std::string& key) {
  mvcc::Get question{key, mvcc::newest, {}};
  auto answer = co_await mvcc::ask(service_, std::move(question));
  if (!answer.has_value()) co_return unexpected(answer.error());
  if (!answer->blocker) co_return maybe(answer->value);
  register_transaction();
  auto transaction = co_await mvcc::Transaction::begin(service_, options_);
  if (!transaction.has_value()) co_return unexpected(transaction.error());
  transaction_ = transaction->start();
  if (entry_) entry_->begun(transaction_);
  auto value = co_await transaction->get(key);
  if (!value.has_value()) co_return unexpected(value.error());
  co_return maybe(value.value());
}

Task<Session::Replies> Session::run_together(std::vector<Words> commands) {
  Replies replies;
  const auto body = [&](mvcc::Transaction& transaction) {
    return run_all(transaction, commands, replies);
  };
  register_transaction();
  const auto outcome = co_await mvcc::transact(service_, body, options_);
  if (!outcome.has_value() && !replies.trouble) replies.trouble = unreachable(outcome.error());
  if (outcome.has_value() && outcome->kind != mvcc::TransactionOutcome::committed)
    replies.trouble = failure(*outcome, "CONFLICT others were faster, each time: " + outcome->key);
  end_transaction();
  co_return replies;
}

// A command that passes a limit fails all of them, so that EXEC never commits a part.
Task<Result<void, mvcc::Unreachable>> Session::run_all(mvcc::Transaction& transaction,
                                                       const std::vector<Words>& commands,
                                                       Replies& replies) {
  if (std::exchange(replies.is_retry, true) && entry_ && entry_->is_error_final)
    co_return unexpected(mvcc::Unreachable{entry_->error, true});
  replies.joined.clear();
  footprint_.clear_writes();
  footprint_.clear_reply();
  transaction_ = transaction.start();
  if (entry_) entry_->begun(transaction_);
  DataScope scope{transaction, cursors_, footprint_, entry_ ? &*entry_ : nullptr};
  for (const Words& words : commands) {
    auto reply = co_await run_data(scope, words);
    if (!reply.has_value()) co_return unexpected(reply.error());
    if (scope.refusal) replies.trouble = scope.refused();
    if (entry_ && entry_->is_too_old()) replies.trouble = expired();
    if (replies.trouble) co_return unexpected(mvcc::Unreachable{*replies.trouble, true});
    replies.joined = std::move(replies.joined) + std::move(reply.value());
  }
  co_return {};
}

std::string Session::multi(Time now) {
  if (queue_) return error("ERR MULTI calls can not be nested");
  if (is_in_begin()) return error("ERR a transaction is open: COMMIT or ROLLBACK it first");
  queue_.emplace();
  deadline_ = now + cluster::transaction_age_max;
  return simple("OK");
}

std::string Session::queue(Words words) {
  for (const std::string& word : words) queued_payload_bytes_ += word.size();
  if (queued_payload_bytes_ > Parser::bytes_max)
    return refuse("ERR a transaction has at most " + std::to_string(Parser::bytes_max) + " bytes");
  if (is_queue_bad_) return simple("QUEUED");
  if (const Footprint::Refusal refusal = footprint_.keep_commands()) return refuse(*refusal);
  queued_bytes_ += sizeof(Words) + bytes_of(words);
  queue_->push_back(std::move(words));
  return simple("QUEUED");
}

Task<std::string> Session::exec() {
  if (!queue_) co_return error("ERR EXEC without MULTI");
  std::vector<Words> commands = std::move(*queue_);
  const bool has_expired = has_expired_, is_bad = is_queue_bad_;
  end_transaction();
  if (has_expired) co_return expired();
  if (is_bad) co_return error("EXECABORT Transaction discarded because of previous errors.");
  if (commands.empty()) co_return list({});
  const std::size_t count = commands.size();
  Replies replies = co_await run_together(std::move(commands));
  co_return replies.trouble ? *replies.trouble : list_of(count, std::move(replies.joined));
}

Task<std::string> Session::begin() {
  if (open_ || queue_) co_return error("ERR a transaction is open already");
  end_transaction();
  register_transaction();
  const Time now = co_await time_now();
  auto transaction = co_await mvcc::Transaction::begin(service_, options_);
  if (!transaction.has_value()) {
    end_transaction();
    co_return unreachable(transaction.error());
  }
  deadline_ = now + cluster::transaction_age_max;
  transaction_ = transaction->start();
  open_.emplace(std::move(transaction.value()));
  if (entry_) {
    entry_->begun(transaction_);
    entry_->is_explicit = true;
  }
  co_return simple("OK");
}

Task<std::string> Session::run_in_open(const Words& words) {
  DataScope scope{*open_, cursors_, footprint_, entry_ ? &*entry_ : nullptr};
  DataReply reply = co_await run_data(scope, words);
  expire_if_due(co_await time_now());  // garbage collection may have overtaken the read
  if (has_expired_) co_return expired();
  co_return reply.has_value() ? std::move(reply.value()) : unreachable(reply.error());
}

Task<std::string> Session::commit() {
  if (!is_in_begin()) co_return error("ERR COMMIT without BEGIN");
  std::string reply = has_expired_ ? expired() : simple("OK");
  if (open_) {
    if (entry_) entry_->begun(open_->start());  // forgets the errors of earlier reads
    const mvcc::TransactionOutcome outcome = co_await open_->commit();
    if (outcome.kind != mvcc::TransactionOutcome::committed)
      reply = failure(
          outcome, "CONFLICT " + outcome.key + " was changed by another transaction: begin again");
  }
  end_transaction();
  co_return reply;
}

}  // namespace patina::resp
