// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/transactions.hpp>

#include <testkit/mvcc/subject_transact.hpp>

namespace testkit {

patina::Task<patina::mvcc::TransactionOutcome> put_all(patina::mvcc::Service& service,
                                                       std::vector<std::string> keys,
                                                       std::string value) {
  auto transaction = co_await subject::Transaction::begin(service);
  for (std::string& key : keys) transaction->put(std::move(key), value);
  co_return co_await transaction->commit();
}

patina::Task<std::string> read_all(patina::mvcc::Service& service, std::vector<std::string> keys) {
  auto transaction = co_await subject::Transaction::begin(service);
  std::string text;
  for (const std::string& key : keys) {
    const auto value = co_await transaction->get(key);
    text += (text.empty() ? "" : " ") + (value.has_value() ? value->value_or("-") : "unreachable");
  }
  co_return text;
}

patina::Task<patina::mvcc::TransactionOutcome> add_one(patina::mvcc::Service& service,
                                                       std::string key) {
  using Done = patina::Result<void, patina::mvcc::Unreachable>;
  const auto body = [&](subject::Transaction& transaction) -> patina::Task<Done> {
    const auto value = co_await transaction.get(key);
    if (!value.has_value()) co_return patina::unexpected(value.error());
    transaction.put(key, std::to_string(std::stoi(value->value_or("0")) + 1));
    co_return Done();
  };
  const auto outcome = co_await subject::transact(service, body);
  co_return *outcome;
}

}  // namespace testkit
