// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/mvcc/locking.hpp>

#include <patina/future.hpp>

namespace patina::mvcc {

namespace detail {

Task<Result<Answer, Unreachable>> HoldingService::call(Request request) {
  if (Prewrite* const prewrite = std::get_if<Prewrite>(&request)) prewrite->for_update = for_update;
  return service_.call(std::move(request));
}

}  // namespace detail

Task<Result<LockingTransaction, Unreachable>> LockingTransaction::begin(
    Service& service, TransactionOptions options) {
  const Time begun = co_await time_now();
  auto holding = std::make_unique<detail::HoldingService>(service);
  auto transaction = co_await Transaction::begin(*holding, options);
  if (!transaction.has_value()) co_return unexpected(std::move(transaction).error());
  co_return LockingTransaction(std::move(holding), std::move(*transaction), options, begun);
}

Task<Result<LockingTransaction::Value, NotHeld>> LockingTransaction::get_for_update(
    std::string key) {
  if (held_.contains(key)) {
    auto own = co_await transaction_.get(std::move(key));
    if (!own.has_value()) co_return unexpected(NotHeld{own.error().why, {}, true});
    co_return std::move(*own);
  }
  if (refused_) co_return unexpected(NotHeld{*refused_ + " was not locked: roll back", {}});
  refused_ = key;  // cleared below, once the key is locked
  for (Patience waiting(lock_wait_);;) {
    Patience patience(options_.patience);
    const auto now = co_await insist(patience, [&] { return service_->timestamp(); });
    if (!now.has_value()) co_return unexpected(NotHeld{now.error().why, {}, true});
    const Time asked = co_await time_now();
    auto answer = co_await ask_for(key, *now, patience);
    const Time answered = co_await time_now();
    if (!answer.has_value()) co_return unexpected(std::move(answer).error());
    if (answer->outcome == Hold::Outcome::held) {
      service_->for_update = *now;
      held_.insert(key);
      answer->value ? put(key, *answer->value) : erase(key);
      refused_.reset();
      co_return std::move(answer->value);
    }
    if (answer->outcome == Hold::Outcome::deadlock)
      co_return unexpected(NotHeld{"to wait for " + key + " would be a deadlock", answer->cycle});
    if (answer->outcome == Hold::Outcome::ended)
      co_return unexpected(NotHeld{"the transaction was taken for dead", {}});
    if (answer->outcome == Hold::Outcome::changed) continue;
    const std::vector<Blocker> blockers = {*answer->blocker};
    const auto settled =
        co_await insist(patience, [&] { return settle(*service_, blockers, Timestamp()); });
    if (!settled.has_value()) co_return unexpected(NotHeld{settled.error().why, {}, true});
    if (!settled->live) continue;
    // A service without a wait queue answers at once, so poll it with backoff. If the request has
    // already waited in the service's queue, the shortest pause is enough.
    const bool has_waited = answered - asked >= std::chrono::milliseconds(50);
    const bool is_patient =
        co_await waiting.pause(has_waited ? Patience::pause_min : settled->wait);
    if (!is_patient) co_return unexpected(NotHeld{key + " stays locked", {}});
  }
}

Task<Result<LockingTransaction::Value, Unreachable>> LockingTransaction::get(std::string key) {
  return transaction_.get(std::move(key));
}

Task<Result<std::vector<Pair>, Unreachable>> LockingTransaction::scan(Range range) {
  return transaction_.scan(std::move(range));
}

void LockingTransaction::put(std::string key, std::string value) {
  transaction_.put(std::move(key), std::move(value));
}

void LockingTransaction::erase(std::string key) { transaction_.erase(std::move(key)); }

Task<TransactionOutcome> LockingTransaction::commit() {
  if (refused_) {
    const std::string key = *refused_;
    co_await rollback();
    co_return TransactionOutcome::conflict_on(key);
  }
  TransactionOutcome outcome = co_await beside(transaction_.commit(), prolong());
  if (outcome.kind != TransactionOutcome::committed) co_await let_go();
  held_.clear();
  co_return outcome;
}

Task<> LockingTransaction::rollback() {
  transaction_.rollback();
  return let_go();
}

LockingTransaction::LockingTransaction(std::unique_ptr<detail::HoldingService> service,
                                       Transaction transaction, TransactionOptions options,
                                       Time begun)
    : service_(std::move(service)),
      transaction_(std::move(transaction)),
      options_(options),
      lock_wait_(options.patience),
      begun_(begun) {}

Task<Result<Hold::Answer, NotHeld>> LockingTransaction::ask_for(std::string key, Timestamp now,
                                                                Patience& patience) {
  const Hold request{start(), key, now, static_cast<std::uint64_t>(options_.ttl.count())};
  auto question = insist(patience, [&] { return ask(*service_, request); });
  auto answer = co_await timeout(lock_wait_, beside(std::move(question), prolong()));
  if (!answer.has_value()) co_return unexpected(NotHeld{key + " stays locked", {}});
  if (!answer->has_value()) co_return unexpected(NotHeld{answer->error().why, {}, true});
  co_return std::move(**answer);
}

// Sends heartbeats that extend the locks' time to live. They go to all keys in parallel, with a
// timeout, so that one unanswered heartbeat does not let the other locks expire.
Task<> LockingTransaction::prolong() {
  for (;;) {
    co_await sleep_for(options_.ttl / 3);
    const Time now = co_await time_now();
    const auto age = std::chrono::ceil<std::chrono::milliseconds>(now - begun_);
    const auto ttl_ms = static_cast<std::uint64_t>((age + options_.ttl).count());
    std::vector<Task<Result<Answer, Unreachable>>> beats;
    for (const std::string& key : held_)
      beats.push_back(service_->call(Heartbeat{key, start(), ttl_ms}));
    static_cast<void>(co_await timeout(options_.ttl / 2, join_all(std::move(beats))));
  }
}

Task<> LockingTransaction::let_go() {
  Release request{start(), {held_.begin(), held_.end()}};
  if (refused_) request.keys.push_back(*refused_);  // a delayed Hold may still have locked it
  held_.clear();
  if (request.keys.empty()) co_return;
  Patience patience(options_.patience);
  static_cast<void>(co_await insist(patience, [&] { return ask(*service_, request); }));
}

namespace {

// Why one attempt at a LockingTransaction failed, for example because of a deadlock. insist() makes
// another attempt unless `is_final` is set.
struct LockingSetback {
  bool is_final = false;
  std::string contested_key;
  Unreachable cause;  // set only if is_final
};

using LockingAttempt = Result<TransactionOutcome, LockingSetback>;

LockingAttempt gives_up(Unreachable cause) {
  return unexpected(LockingSetback{true, "", std::move(cause)});
}

LockingAttempt loses(std::string key) {
  return unexpected(LockingSetback{false, std::move(key), {}});
}

Task<LockingAttempt> attempt_locking(Service& service, const detail::LockingBody& body,
                                     TransactionOptions options) {
  auto holder = co_await LockingTransaction::begin(service, options);
  if (!holder.has_value()) co_return gives_up(holder.error());
  const Result<void, NotHeld> held = co_await body(*holder);
  if (!held.has_value()) {
    co_await holder->rollback();
    if (held.error().is_deadlock()) co_return loses(held.error().cycle.front().key);
    Unreachable cause{held.error().why};
    co_return gives_up(std::move(cause));
  }
  TransactionOutcome end = co_await holder->commit();
  if (end.kind == TransactionOutcome::conflict) co_return loses(end.key);
  co_return end;
}

}  // namespace

Task<Result<TransactionOutcome, Unreachable>> detail::run_locking(Service& service,
                                                                  const LockingBody& body,
                                                                  TransactionOptions options) {
  Patience patience(options.patience);
  const LockingAttempt last =
      co_await insist(patience, [&] { return attempt_locking(service, body, options); });
  if (last.has_value()) co_return *last;
  if (last.error().is_final) co_return unexpected(last.error().cause);
  co_return TransactionOutcome::conflict_on(last.error().contested_key);
}

}  // namespace patina::mvcc
