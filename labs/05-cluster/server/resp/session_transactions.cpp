// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of Session that runs transactions: autocommit and MULTI.
#include <server/resp/session.hpp>

#include <patina/async/patience.hpp>
#include <patina/mvcc/transact.hpp>
#include <server/resp/transaction_errors.hpp>

#include <algorithm>

namespace patina::resp {

std::string Session::unreachable(const mvcc::Unreachable& why) const {
  return unreachable_reply(cluster_, why);
}

void Session::register_transaction() {
  if (cluster::OpenTransactions* const all = cluster_.open_transactions()) entry_.emplace(*all);
}

void Session::end_transaction() {
  queue_.reset();
  entry_.reset();
  footprint_.clear_writes();
  queued_bytes_ = queued_payload_bytes_ = 0;
  has_expired_ = is_queue_bad_ = false;
}

void Session::expire_if_due(Time now) {
  if (now < deadline_ && !(entry_ && entry_->is_too_old())) return;
  end_transaction();
  queue_.emplace();
  has_expired_ = true;
  release();
}

Task<void> Session::expire_in_time() {
  if (explicit_.can_expire()) {
    co_await explicit_.expire_in_time();
    release();
    co_return;
  }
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
    replies.trouble = failure_reply(cluster_, entry_ ? &*entry_ : nullptr, *outcome,
                                    "CONFLICT others were faster, each time: " + outcome->key);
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
    if (entry_ && entry_->is_too_old()) replies.trouble = expired_reply();
    if (replies.trouble) co_return unexpected(mvcc::Unreachable{*replies.trouble, true});
    replies.joined = std::move(replies.joined) + std::move(reply.value());
  }
  co_return {};
}

std::string Session::multi(Time now) {
  if (queue_) return error("ERR MULTI calls can not be nested");
  if (explicit_.is_open()) return error("ERR a transaction is open: COMMIT or ROLLBACK it first");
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
  if (has_expired) co_return expired_reply();
  if (is_bad) co_return error("EXECABORT Transaction discarded because of previous errors.");
  if (commands.empty()) co_return list({});
  const std::size_t count = commands.size();
  Replies replies = co_await run_together(std::move(commands));
  co_return replies.trouble ? *replies.trouble : list_of(count, std::move(replies.joined));
}

Task<std::string> Session::begin(Words words) {
  if (queue_) co_return error("ERR a transaction is open already");
  std::string reply = co_await explicit_.begin(std::move(words));
  transaction_ = explicit_.start();
  co_return reply;
}

Task<DataReply> Session::run_in(mvcc::Transaction& transaction, cluster::OpenTransaction* entry,
                                const Words& words) {
  DataScope scope{transaction, cursors_, footprint_, entry};
  co_return co_await run_data(scope, words);
}

}  // namespace patina::resp
