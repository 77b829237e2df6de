// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// TXN BEGIN PESSIMISTIC: a LockingTransaction (4g) that locks the keys of each command that writes.
#include <server/resp/explicit_mode.hpp>

#include <patina/mvcc/locking.hpp>
#include <patina/oneshot.hpp>
#include <server/resp/plain_reads.hpp>
#include <server/resp/transaction_errors.hpp>

#include <set>

namespace patina::resp {
namespace {

std::string deadlock_reply(const std::vector<mvcc::Hold::Wait>& cycle) {
  const auto name = [](mvcc::Timestamp start) { return "@" + std::to_string(start.value()); };
  std::string text = "DEADLOCK ";
  for (const mvcc::Hold::Wait& wait : cycle) {
    const bool is_own = &wait == &cycle.front();
    text += is_own ? "this transaction (" + name(wait.waiter) + ")" : "; " + name(wait.waiter);
    text += " waits for \"" + wait.key.substr(0, 128) + "\", locked by " + name(wait.holder);
  }
  return error(text + ". It is rolled back: end it, and begin again");
}

// Sends heartbeats until the mode is destroyed, and then releases the locks that are left.
Task<void> keep_locks(std::shared_ptr<mvcc::LockingTransaction> locking,
                      OneshotReceiver<bool> mode_ends) {
  static_cast<void>(co_await beside(std::move(mode_ends), locking->prolong()));
  co_await locking->rollback();
}

class PessimisticMode final : public TransactionMode {
 public:
  PessimisticMode(const Env& shared, Footprint& footprint)
      : TransactionMode(shared), footprint_(footprint) {}

  // Uses no background executor: tasks there could outlive the service that LockingTransaction
  // owns.
  Task<Begun> begin() override {
    auto begun = co_await mvcc::LockingTransaction::begin(env().service);
    if (!begun.has_value()) co_return unexpected(begun.error());
    locking_ = std::make_shared<mvcc::LockingTransaction>(std::move(begun.value()));
    locking_->set_lock_wait(lock_wait_max);
    auto [sender, receiver] = oneshot<bool>();
    lifeline_.emplace(std::move(sender));
    env().executor.spawn(keep_locks(locking_, std::move(receiver))).detach();
    co_return {};
  }

  mvcc::Transaction& transaction() override { return locking_->inner(); }
  Task<mvcc::TransactionOutcome> commit() override { return locking_->commit(); }
  Task<void> rollback() override { return locking_->rollback(); }

  [[nodiscard]] bool has_locked(const std::string& key) const override {
    return locking_->held().contains(key);
  }

  // Locks the command's keys in sorted order, so that two single commands cannot deadlock.
  Task<std::optional<std::string>> prepare(const Words& words) override {
    const CommandRow& row = *find_command(words.front());
    std::set<std::string> keys;
    if (is_locking_read(words)) {
      keys.insert(words[1]);
    } else if (row.writes) {
      for (const auto& key : keys_of(row, words)) keys.emplace(key);
      if (keys.empty())
        co_return error("ERR " + std::string(row.name) +
                        " names no keys to lock: run it outside a pessimistic transaction");
    } else {
      plain_reads_.add(row, words);
    }
    std::erase_if(keys, [this](const std::string& key) {
      // Do not lock a key that is too long: the command itself will reject it.
      return key.size() > key_bytes_max || has_locked(key);
    });
    if (locking_->held().size() + keys.size() > locks_max)
      co_return error("ERR a pessimistic transaction locks at most " + std::to_string(locks_max) +
                      " keys: use several transactions");
    for (const std::string& key : keys) {
      const bool was_read = row.writes && plain_reads_.has_seen(key);
      auto locking = was_read ? lock_if_unchanged(key) : lock(key);
      std::optional<std::string> failure = co_await std::move(locking);
      if (failure) co_return failure;
    }
    co_return std::nullopt;
  }

  [[nodiscard]] std::string failure(const mvcc::TransactionOutcome& outcome,
                                    const cluster::OpenTransaction* entry) const override {
    return failure_reply(env().cluster, entry, outcome,
                         "CONFLICT the lock on " + outcome.key + " has expired: begin again");
  }

 private:
  // Locks a key that the client may have read from the snapshot. If the key has another value by
  // now, a write that is based on that read would lose the other client's update.
  Task<std::optional<std::string>> lock_if_unchanged(std::string key) {
    const auto seen = co_await transaction().get(key);
    if (!seen.has_value()) co_return unreachable_reply(env().cluster, seen.error());
    std::optional<std::string> failure = co_await lock(key);
    if (failure) co_return failure;
    const auto newest = co_await transaction().get(key);
    if (newest.has_value() && !plain_reads_.is_outdated(key, seen.value(), newest.value()))
      co_return std::nullopt;
    co_return error("CONFLICT " + key +
                    " has changed since the snapshot that this transaction has read: begin again, "
                    "and read it with GET key FOR UPDATE");
  }

  // Locks one key. Returns an error reply if that fails. COMMIT writes each locked key, so the
  // key's value counts toward the transaction's size.
  Task<std::optional<std::string>> lock(std::string key) {
    // A connection runs one command at a time, so the holder could not end while this one waits.
    if (env().is_locked(key))
      co_return error("DEADLOCK another transaction of this connection has locked \"" +
                      key.substr(0, 128) +
                      "\". This one is rolled back: begin again, on a connection of its own");
    const auto value = co_await locking_->get_for_update(key);
    if (value.has_value()) {
      const std::size_t bytes = value.value() ? value.value()->size() : 0;
      const Footprint::Refusal refusal = footprint_.add_writes({{key, bytes}});
      if (!refusal) co_return std::nullopt;
      co_return error(*refusal);
    }
    const mvcc::NotHeld& why = value.error();
    if (why.is_deadlock()) co_return deadlock_reply(why.cycle);
    if (why.is_unreachable) co_return unreachable_reply(env().cluster, {why.why});
    const cluster::OpenTransactions* const all = env().cluster.open_transactions();
    const cluster::OpenTransaction* const entry = all ? all->find(transaction().start()) : nullptr;
    co_return error("CONFLICT " + why.why + ". The transaction is rolled back: begin again" +
                    (entry ? entry->blocker_text() : ""));
  }

  Footprint& footprint_;
  PlainReads plain_reads_;
  std::shared_ptr<mvcc::LockingTransaction> locking_;
  // Destroying it makes keep_locks() release the locks.
  std::optional<OneshotSender<bool>> lifeline_;
};

}  // namespace

std::unique_ptr<TransactionMode> pessimistic_mode(const TransactionMode::Env& env,
                                                  Footprint& footprint) {
  return std::make_unique<PessimisticMode>(env, footprint);
}

}  // namespace patina::resp
