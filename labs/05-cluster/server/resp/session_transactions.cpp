// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of Session that runs transactions, and lets them expire.
#include <server/resp/session.hpp>

#include <patina/async/patience.hpp>
#include <patina/mvcc/transaction.hpp>
#include <server/client/cluster_service.hpp>
#include <server/resp/keyspace_commands.hpp>
#include <server/resp/restore_commands.hpp>
#include <server/resp/retry_loop.hpp>
#include <server/resp/transaction_errors.hpp>

#include <algorithm>

namespace patina::resp {
namespace {

constexpr std::size_t flush_step_bytes = 1 << 20;
constexpr std::size_t validated_keys_max = 256;  // each takes an RPC, all at the same time

Task<Result<void, mvcc::Unreachable>> run_into(DataScope& scope, const Words& words,
                                               std::string& reply) {
  DataReply result = co_await run_data(scope, words);
  if (!result.has_value()) co_return unexpected(std::move(result.error()));
  reply = std::move(result.value());
  co_return {};
}

// Runs a DEL that has too many keys to validate. In place of validation, it also writes deletes for
// the keys that do not exist, so that a concurrent writer of such a key causes a conflict.
Task<Result<void, mvcc::Unreachable>> run_and_erase_all(DataScope& scope, const Words& words,
                                                        std::string& reply) {
  auto outcome = co_await run_into(scope, words, reply);
  if (!outcome.has_value() || scope.footprint.keys_written() == 0) co_return outcome;
  Footprint::Writes all;
  for (std::size_t i = 1; i < words.size(); ++i)
    if (words[i].size() <= key_bytes_max) all.emplace(words[i], 0);
  if (scope.may_write(all))
    for (const auto& write : all) scope.transaction.erase(std::string(write.first));
  co_return outcome;
}

// The state of a FLUSHALL that takes many transactions. After a conflict, a step runs again with
// fewer keys, so that busy keys cannot starve it.
struct FlushProgress {
  Task<Result<void, mvcc::Unreachable>> step(DataScope& scope) {
    after = before;
    const auto is_last = co_await erase_some(scope, after, std::exchange(bytes, bytes / 8));
    if (!is_last.has_value()) co_return unexpected(is_last.error());
    is_done = is_last.value();
    co_return {};
  }
  void on_commit() {
    before = after;
    bytes = std::clamp<std::size_t>(16 * bytes, 512, flush_step_bytes);
  }

  mvcc::Range before{""}, after{""};  // the keys that are left before and after the current step
  std::size_t bytes = flush_step_bytes;
  bool is_done = false;
};

}  // namespace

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
  has_expired_ = is_queue_bad_ = has_queued_select_0_ = false;
}

void Session::expire_if_due(Time now) {
  if (now < deadline_ && !(entry_ && entry_->is_too_old())) return;
  end_transaction();
  queue_.emplace();
  has_expired_ = true;
  release();
}

std::optional<Time> Session::next_deadline() const {
  std::optional<Time> next = explicit_.deadline();
  if (watch_.bytes() > 0) next = std::min(next.value_or(Time::max()), watch_.deadline());
  if (queue_ && !has_expired_) next = std::min(next.value_or(Time::max()), deadline_);
  return next;
}

Task<void> Session::expire_in_time() {
  while (const std::optional<Time> deadline = next_deadline()) {
    const Time before = co_await time_now();
    const auto stops = co_await timeout(*deadline - before, explicit_.node_stops());
    const Time now = co_await time_now();
    if (stops.has_value()) explicit_.fail_all(error("UNREACHABLE this node is stopping"));
    explicit_.expire_due(now);
    if (watch_.bytes() > 0 && now >= watch_.deadline()) watch_.fail();
    if (queue_ && !has_expired_) expire_if_due(now);
    release();
  }
}

// A value's size is known only after it has been read. If it does not fit into the memory budget,
// it is dropped, and read again when there is room. If the client's last value was large, the
// client waits for that much room first.
Task<std::string> Session::get(const std::string& key) {
  if (key.size() > key_bytes_max) co_return nothing(protocol());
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

// Runs a GET as one read. Its timestamp is fresh, which preserves real-time order: if the GET
// misses a write, that write commits after everything that finished before the GET began. A full
// Transaction is needed only to resolve a lock on the key.
Task<DataReply> Session::get_once(const std::string& key) {
  register_transaction();
  const auto now = co_await service_.timestamp();
  if (!now.has_value()) co_return unexpected(now.error());
  cluster::ClusterService* const cluster = cluster_.cluster_service();
  if (cluster != nullptr && last_get_bytes_ <= MemoryBudget::tiny_bytes) {
    auto batched = cluster->get_batcher().get(key, now.value());
    const auto value = co_await batched;
    if (value.has_value()) co_return maybe(value.value(), protocol());
  }
  mvcc::Get question{key, now.value(), {}};
  auto answer = co_await mvcc::ask(service_, std::move(question));
  if (!answer.has_value()) co_return unexpected(answer.error());
  if (!answer->blocker) co_return maybe(answer->value, protocol());
  auto transaction = co_await mvcc::Transaction::begin(service_, options_);
  if (!transaction.has_value()) co_return unexpected(transaction.error());
  transaction_ = transaction->start();
  if (entry_) entry_->begun(transaction_);
  auto value = co_await transaction->get(key);
  if (!value.has_value()) co_return unexpected(value.error());
  co_return maybe(value.value(), protocol());
}

Task<Session::Failure> Session::transact(const Body& body, ValidatingService* validating) {
  register_transaction();
  mvcc::Service& service = validating != nullptr ? *validating : service_;
  mvcc::TransactionOptions options = options_;
  if (validating != nullptr) options.background = nullptr;  // no task may outlive that service
  Retries retries{service, options, *options_.background, cluster_, cluster_.cluster_service()};
  if (entry_) retries.entry = &*entry_;
  retries.validating = validating;
  retries.abandonment = abandonment_;
  const RunAttempt run_body = [&](mvcc::Transaction& each) {
    return attempt(each, body, validating);
  };
  Failure failure = co_await commit_with_retries(retries, run_body);
  end_transaction();
  co_return failure;
}

// If one command exceeds a limit, the whole attempt fails, so that EXEC never commits only a part.
Task<Session::Failure> Session::attempt(mvcc::Transaction& transaction, const Body& body,
                                        ValidatingService* validating) {
  footprint_.clear_writes();
  footprint_.clear_reply();
  transaction_ = transaction.start();
  if (entry_) entry_->begun(transaction_);
  if (validating != nullptr) validating->begin(transaction_);
  DataScope scope{transaction, cursors_, footprint_, entry_ ? &*entry_ : nullptr};
  scope.protocol = protocol();
  const Outcome outcome = co_await body(scope);
  if (!outcome.has_value()) co_return unreachable(outcome.error());
  if (entry_ && entry_->is_too_old()) co_return expired_reply();
  if (!scope.refusal && validating != nullptr)
    scope.refusal = co_await validating->prepare(footprint_);
  if (scope.refusal) co_return scope.refused();
  co_return std::nullopt;
}

Task<std::string> Session::run_alone(const Words& words) {
  std::string reply;
  const CommandRow& row = *find_command(words.front());
  const bool erases_all = may_skew(row, words) && keys_of(row, words).size() > validated_keys_max;
  const Body body = [&](DataScope& scope) {
    return erases_all ? run_and_erase_all(scope, words, reply) : run_into(scope, words, reply);
  };
  ValidatingService validating(service_, *options_.background, budget_);
  const bool validates = may_skew(row, words) && !erases_all;
  Failure failure = co_await transact(body, validates ? &validating : nullptr);
  co_return std::move(failure ? *failure : reply);
}

// FLUSHALL takes many transactions. If one after the first fails, the error says that some keys are
// already deleted.
Task<std::string> Session::flush_all() {
  FlushProgress progress;
  const Body body = [&](DataScope& scope) { return progress.step(scope); };
  for (bool is_first = true; !progress.is_done; is_first = false) {
    const Failure failure = co_await transact(body);
    if (failure && is_first && failure->starts_with("-RESTORING"))
      co_return co_await abandon_restore(cluster_, cursors_, footprint_);
    if (failure && is_first) co_return *failure;
    if (failure)
      co_return error("ERR only some keys were deleted, so send the command again: " +
                      failure->substr(1, failure->size() - 3));
    progress.on_commit();
  }
  co_return simple("OK");
}

}  // namespace patina::resp
