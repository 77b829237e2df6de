// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/hold_world.hpp>

namespace testkit::mvcc {

void HoldWorld::Disk::start(std::function<void()> work, std::function<void()> then) {
  executor_.spawn(write(std::move(work), std::move(then))).detach();
}

patina::Task<> HoldWorld::Disk::write(std::function<void()> work, std::function<void()> then) {
  co_await patina::sleep_for(std::chrono::milliseconds(1));
  work();
  then();
}

std::chrono::milliseconds HoldWorld::now() {
  return std::chrono::floor<std::chrono::milliseconds>(time.now().time_since_epoch());
}

int HoldWorld::locks() const {
  const auto view = engine.view();
  const auto cursor = view->cursor(patina::storage::Family::lock);
  int count = 0;
  for (cursor->seek(""); cursor->is_valid(); cursor->next()) ++count;
  return count;
}

std::string HoldWorld::read(std::string key) {
  auto transaction = run(patina::mvcc::Transaction::begin(store));
  const auto value = run(transaction->get(std::move(key)));
  return value.has_value() ? value->value_or("none") : "unreachable";
}

patina::Task<Locked> add(patina::mvcc::LockingTransaction& transaction, std::string key, int change,
                         std::chrono::milliseconds thinks) {
  const auto value = co_await transaction.get_for_update(key);
  if (!value.has_value()) co_return patina::unexpected(value.error());
  if (thinks.count() > 0) co_await patina::sleep_for(thinks);
  transaction.put(std::move(key), std::to_string(std::stoi(value->value_or("100")) + change));
  co_return Locked();
}

patina::Task<std::string> move_money(patina::mvcc::Service& service, std::string from,
                                     std::string to, std::chrono::milliseconds thinks) {
  auto transaction = co_await patina::mvcc::LockingTransaction::begin(service);
  for (const int change : {-1, 1}) {
    std::string key = change < 0 ? from : to;
    const Locked locked = co_await add(*transaction, std::move(key), change, thinks);
    if (locked.has_value()) continue;
    co_await transaction->rollback();
    co_return locked.error().is_deadlock() ? "deadlock" : locked.error().why;
  }
  const auto outcome = co_await transaction->commit();
  co_return outcome.kind == patina::mvcc::TransactionOutcome::committed ? "committed" : "conflict";
}

std::string told(const std::vector<patina::mvcc::Hold::Wait>& cycle,
                 const std::map<patina::mvcc::Timestamp, std::string>& names) {
  const auto name = [&](patina::mvcc::Timestamp start) {
    const auto known = names.find(start);
    return known == names.end() ? to_string(start) : known->second;
  };
  std::string text;
  for (const auto& [waiter, holder, key] : cycle)
    text += (text.empty() ? "" : ", ") + name(waiter) + " waits for " + name(holder) + " on " + key;
  return text;
}

}  // namespace testkit::mvcc
