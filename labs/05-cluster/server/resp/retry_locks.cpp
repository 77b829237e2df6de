// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/retry_locks.hpp>

#include <patina/async/beside.hpp>
#include <patina/async/patience.hpp>
#include <patina/mvcc/locking.hpp>
#include <server/client/cluster_service.hpp>

#include <algorithm>
#include <memory>
#include <utility>

namespace patina::resp {
namespace {

Task<void> hold_until(OneshotReceiver<bool> end, std::shared_ptr<mvcc::LockingTransaction> holder) {
  static_cast<void>(co_await beside(std::move(end), holder->prolong()));
  co_await holder->rollback();
}

}  // namespace

RetryLocks::~RetryLocks() {
  if (heir_ != mvcc::Timestamp{}) cluster_->forget_heir(heir_);
}

Task<void> RetryLocks::acquire(const std::set<std::string>& keys, Time deadline) {
  if (cluster_ == nullptr || keys.empty()) co_return;
  std::vector<std::string> order(keys.begin(), keys.end());
  for (bool is_done = false; !is_done;) is_done = co_await lock_in_order(order, deadline);
}

// Locks the keys in the given order, and returns false after a deadlock. The key that caused the
// deadlock moves to the front, so that the next try locks it first, as the other transaction did.
Task<bool> RetryLocks::lock_in_order(std::vector<std::string>& keys, Time deadline) {
  auto [sender, receiver] = oneshot<bool>();
  lifeline_.emplace(std::move(sender));
  cluster::OpenTransaction& entry = entry_.emplace(cluster_->open_transactions());
  auto begun = co_await mvcc::LockingTransaction::begin(*cluster_);
  if (!begun.has_value()) co_return true;
  const auto holder = std::make_shared<mvcc::LockingTransaction>(std::move(begun.value()));
  holder_ = holder->start();
  entry.begun(holder_);
  executor_.spawn(hold_until(std::move(receiver), holder)).detach();
  for (auto key = keys.begin(); key != keys.end(); ++key) {
    const Time now = co_await time_now();
    if (now >= deadline) break;
    holder->set_lock_wait(std::chrono::ceil<std::chrono::milliseconds>(deadline - now));
    const auto value = co_await holder->get_for_update(*key);
    holder->erase(*key);  // frees its copy of the value; the holder never commits
    if (value.has_value()) continue;
    std::rotate(keys.begin(), key, std::next(key));
    co_return !value.error().is_deadlock();
  }
  co_return true;
}

void RetryLocks::pass_to(mvcc::Timestamp start) {
  if (holder_ == mvcc::Timestamp{}) return;
  heir_ = start;
  cluster_->pass_locks(holder_, heir_);
}

}  // namespace patina::resp
