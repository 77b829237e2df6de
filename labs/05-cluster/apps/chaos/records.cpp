// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "records.hpp"

#include <algorithm>
#include <sstream>

namespace patina::chaos {
namespace {

std::vector<isolation::Value> numbers_in(const std::string& text) {
  std::istringstream words(text);
  std::vector<isolation::Value> numbers;
  for (isolation::Value number = 0; words >> number;) numbers.push_back(number);
  return numbers;
}

void replay(const isolation::Operation& operation, isolation::Transaction& transaction) {
  using Kind = isolation::Operation::Kind;
  const std::vector<isolation::Value>& values = operation.values;
  switch (operation.kind) {
    case Kind::append:
      return transaction.append(operation.key, values.front());
    case Kind::read:
      return transaction.read(operation.key, values);
    case Kind::put:
      return transaction.put(operation.key, values.front());
    case Kind::get:
      if (values.empty()) return transaction.get(operation.key, std::nullopt);
      return transaction.get(operation.key, values.front());
  }
}

}  // namespace

std::optional<std::string> read_key(resp::ClientTransaction& transaction, const std::string& key,
                                    isolation::Operation::Kind kind,
                                    isolation::TransactionRecord& record) {
  using Kind = resp::Reply::Kind;
  const std::optional<resp::Reply> reply = transaction.run({"GET", key});
  if (!reply || (reply->kind != Kind::text && reply->kind != Kind::nothing)) return std::nullopt;
  record.operations.push_back({kind, key, numbers_in(reply->text)});
  return reply->text;
}

bool begin_and(resp::ClientTransaction& transaction, const std::function<bool()>& body) {
  const std::optional<resp::Reply> begun = transaction.run({"BEGIN"});
  if (begun && !begun->is_error() && body()) return true;
  static_cast<void>(transaction.run({"ROLLBACK"}));
  return false;
}

isolation::Outcome outcome_of(const std::optional<resp::Reply>& reply) {
  if (!reply) return isolation::Outcome::undetermined;
  if (!reply->is_error()) return isolation::Outcome::committed;
  const bool is_certain =
      reply->text.starts_with("CONFLICT") || reply->text.starts_with("UNREACHABLE");
  return is_certain ? isolation::Outcome::aborted : isolation::Outcome::undetermined;
}

isolation::IsolationHistory history_of(std::vector<isolation::TransactionRecord> records) {
  std::sort(records.begin(), records.end(),
            [](const auto& left, const auto& right) { return left.begins < right.begins; });
  isolation::IsolationHistory history;
  for (const isolation::TransactionRecord& record : records) {
    auto transaction = history.begin(record.client, record.begins);
    if (record.began) transaction.began(*record.began);
    for (const isolation::Operation& operation : record.operations) replay(operation, transaction);
    if (record.committing) transaction.committing(*record.committing);
    if (record.outcome == isolation::Outcome::committed) transaction.commit(record.ends);
    if (record.outcome == isolation::Outcome::aborted) transaction.abort(record.ends);
    if (record.outcome == isolation::Outcome::undetermined) transaction.lose(record.ends);
  }
  return history;
}

}  // namespace patina::chaos
