// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/explicit_transactions.hpp>

#include <server/resp/connection_state.hpp>
#include <server/resp/transaction_errors.hpp>

#include <algorithm>

namespace patina::resp {
namespace {

bool is_ending(const Words& words, std::string_view ending) {
  return words.size() == 3 && is_word(words[2], ending);
}

// Why these words, which follow the id, are no command for a transaction.
std::optional<std::string> complaint_in_transaction(const Words& words,
                                                    const ConnectionState& connection) {
  if (words.empty()) return std::string(transaction_syntax_error);
  if (!is_locking_read(words))
    if (auto trouble = complaint(words)) return trouble;
  const CommandRow& row = *find_command(words.front());
  if (row.kind == CommandKind::data) return connection.refusal(row);
  return "ERR " + std::string(row.name) + " cannot run in a transaction: send it without TXN";
}

}  // namespace

ExplicitTransactions::ExplicitTransactions(ExplicitTransaction::Env env, Footprint& session)
    : env_(std::move(env)), session_(session) {
  env_.is_locked = [this](const std::string& key) {
    return std::ranges::any_of(transactions_, [&](auto& each) { return each.has_locked(key); });
  };
}

Task<std::string> ExplicitTransactions::run(Words words, mvcc::Timestamp& start) {
  if (words.size() < 2) co_return error(transaction_syntax_error);
  if (is_word(words[1], "BEGIN")) co_return co_await begin(words, start);
  ExplicitTransaction* const transaction = env_.ids->find(words[1]);
  if (transaction == nullptr && words.size() == 2)  // such as TXN COMMIT
    co_return error(transaction_syntax_error);
  if (transaction == nullptr || !transaction->belongs_to(env_))
    co_return refuse_stranger(transaction, words);
  start = transaction->start();
  const bool commits = is_ending(words, "COMMIT");
  const bool ends = commits || is_ending(words, "ROLLBACK");
  Task<std::string> work = !ends     ? run_in(*transaction, std::move(words))
                           : commits ? transaction->commit()
                                     : transaction->rollback();
  std::string reply = co_await std::move(work);
  if (ends) transactions_.remove_if([&](const auto& each) { return &each == transaction; });
  forget_failed();
  co_return reply;
}

Task<std::string> ExplicitTransactions::begin(const Words& words, mvcc::Timestamp& start) {
  if (words.size() > 3) co_return error(transaction_syntax_error);
  const std::size_t count = running_count() + 1;
  if (count > running_max)
    co_return error("ERR a connection has at most " + std::to_string(running_max) +
                    " open transactions: end each with COMMIT or ROLLBACK");
  // A tiny share always fits, so a larger one is the test of whether the budget has room.
  if (count > 1 && !Reservation(env_.budget).fits(2 * MemoryBudget::tiny_bytes))
    co_return error(
        "NOMEMORY this node has no memory left for another transaction: try again later");
  ExplicitTransaction& transaction = transactions_.emplace_back(env_);
  Task<std::string> work = transaction.begin(words.size() == 3 ? words[2] : std::string());
  std::string reply = co_await std::move(work);
  start = transaction.start();
  if (!transaction.is_running()) transactions_.pop_back();
  forget_failed();
  co_return reply;
}

// The command's memory moves to the transaction's footprint, and the reply's moves back. Each side
// reserves before the other releases, so that no waiting client takes the memory in between.
Task<std::string> ExplicitTransactions::run_in(ExplicitTransaction& transaction, Words words) {
  const std::size_t kept_bytes = session_.bytes() - std::min(session_.bytes(), bytes_of(words));
  words.erase(words.begin(), words.begin() + 2);
  if (const auto trouble = complaint_in_transaction(words, env_.connection)) {
    transaction.fail(error(*trouble));
    co_return error(*trouble);
  }
  transaction.footprint().begin_command(bytes_of(words));
  session_.begin_command(kept_bytes);
  std::string reply = co_await transaction.run(std::move(words));
  session_.begin_command(kept_bytes + reply.size());
  transaction.footprint().end_command(0);
  co_return reply;
}

// Answers a command whose id is unknown, or belongs to another connection. A client library may
// have resent a COMMIT after reconnecting, so the first COMMIT may have succeeded.
std::string ExplicitTransactions::refuse_stranger(ExplicitTransaction* transaction,
                                                  const Words& words) {
  if (transaction != nullptr && !transaction->is_committing()) {
    std::string reply = error(
        "NOTXN this transaction was used on two connections, and is rolled back: begin again, and "
        "send all of its commands on one connection");
    transaction->fail(reply);
    return reply;
  }
  if (is_ending(words, "COMMIT"))
    return error(
        "UNDETERMINED this connection has no such transaction. It has committed only if an earlier "
        "COMMIT succeeded");
  return error(
      "NOTXN this connection has no such transaction, and the command has not run. A transaction "
      "ends with its connection: begin again with TXN BEGIN");
}

std::string ExplicitTransactions::refuse(const Words& words, std::string reply) {
  ExplicitTransaction* const transaction = words.size() > 1 ? env_.ids->find(words[1]) : nullptr;
  if (transaction != nullptr && !transaction->is_committing()) transaction->fail(reply);
  forget_failed();
  return reply;
}

void ExplicitTransactions::fail_all(const std::string& cause) {
  for (ExplicitTransaction& each : transactions_) each.fail(cause);
  forget_failed();
}

std::optional<Time> ExplicitTransactions::deadline() const {
  const auto oldest = std::ranges::find_if(transactions_, &ExplicitTransaction::is_running);
  return oldest == transactions_.end() ? std::nullopt : std::optional(oldest->deadline());
}

void ExplicitTransactions::expire_due(Time now) {
  for (ExplicitTransaction& each : transactions_) each.expire_if_due(now);
  forget_failed();
}

Poll<bool> ExplicitTransactions::NodeStops::poll(Context& context) const {
  for (ExplicitTransaction& each : all->transactions_)
    if (each.is_node_stopping(context)) return true;
  return Pending{};
}

std::size_t ExplicitTransactions::bytes() const {
  std::size_t bytes = 0;
  for (const ExplicitTransaction& each : transactions_) bytes += each.bytes();
  return bytes;
}

std::size_t ExplicitTransactions::running_count() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(transactions_, &ExplicitTransaction::is_running));
}

// Forgets the oldest failed transactions.
void ExplicitTransactions::forget_failed() {
  const std::size_t running = running_count();
  for (auto each = transactions_.begin(); transactions_.size() > running + failed_max;)
    each = each->is_running() ? std::next(each) : transactions_.erase(each);
}

}  // namespace patina::resp
