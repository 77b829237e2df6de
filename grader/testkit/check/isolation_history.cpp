// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/check/isolation_history.hpp>
#include <testkit/check/register.hpp>

#include <patina/base/assert.hpp>

#include <utility>

namespace testkit::isolation {

namespace {

constexpr std::size_t values_shown = 8;  // of a list: its last ones

std::string words_of_list(const std::vector<Value>& values) {
  const std::size_t from = values.size() > values_shown ? values.size() - values_shown : 0;
  std::string text = from > 0 ? "[(" + std::to_string(from) + " more), " : "[";
  for (std::size_t i = from; i < values.size(); ++i)
    text += (i > from ? ", " : "") + std::to_string(values[i]);
  return text + "]";
}

}  // namespace

void Transaction::add(Operation operation) {
  PATINA_ASSERT(record_->ends == TransactionRecord::never,
                "a transaction does nothing after its end");
  record_->operations.push_back(std::move(operation));
}

void Transaction::append(std::string key, Value value) {
  add({Operation::Kind::append, std::move(key), {value}});
}

void Transaction::read(std::string key, std::vector<Value> list) {
  add({Operation::Kind::read, std::move(key), std::move(list)});
}

void Transaction::put(std::string key, Value value) {
  add({Operation::Kind::put, std::move(key), {value}});
}

void Transaction::get(std::string key, std::optional<Value> value) {
  add({Operation::Kind::get, std::move(key), {}});
  if (value) record_->operations.back().values.push_back(*value);
}

void Transaction::began(std::uint64_t at) {
  PATINA_ASSERT(at >= record_->begins, "BEGIN returns after it was sent");
  record_->began = at;
}

void Transaction::committing(std::uint64_t at) {
  PATINA_ASSERT(record_->ends == TransactionRecord::never,
                "a transaction does nothing after its end");
  PATINA_ASSERT(at >= record_->began.value_or(record_->begins), "COMMIT is sent after BEGIN");
  record_->committing = at;
}

void Transaction::end(Outcome outcome, std::uint64_t at) {
  PATINA_ASSERT(record_->ends == TransactionRecord::never, "a transaction ends once");
  PATINA_ASSERT(at >= record_->begins, "a transaction ends after it began");
  record_->outcome = outcome;
  record_->ends = at;
}

Transaction IsolationHistory::begin(std::uint32_t client, std::uint64_t at) {
  TransactionRecord& record = transactions_.emplace_back();
  record.number = static_cast<std::uint32_t>(transactions_.size());
  record.client = client;
  record.begins = at;
  return Transaction(record);
}

std::string words_of(const Operation& operation) {
  const std::string key = linearizable::bare_or_quoted(operation.key);
  const bool is_empty = operation.values.empty();
  switch (operation.kind) {
    case Operation::Kind::append:
      return "appends " + std::to_string(operation.values[0]) + " to " + key;
    case Operation::Kind::put:
      return "puts " + key + " = " + std::to_string(operation.values[0]);
    case Operation::Kind::read:
      return "reads " + key + " = " + words_of_list(operation.values);
    case Operation::Kind::get:
      break;
  }
  return "reads " + key +
         (is_empty ? " and finds no value" : " = " + std::to_string(operation.values[0]));
}

std::string words_of(const TransactionRecord& record) {
  std::string text = "T" + std::to_string(record.number) + ": client " +
                     std::to_string(record.client) + ", begun at " + std::to_string(record.begins);
  if (record.began) text += ", BEGIN returned at " + std::to_string(*record.began);
  if (record.committing) text += ", COMMIT sent at " + std::to_string(*record.committing);
  if (record.outcome == Outcome::undetermined) return text + ", outcome unknown to the client";
  text += record.outcome == Outcome::committed ? ", committed at " : ", aborted at ";
  text += std::to_string(record.ends);
  if (record.start_timestamp)
    text += ", start timestamp " + std::to_string(*record.start_timestamp);
  if (record.commit_timestamp)
    text += ", commit timestamp " + std::to_string(*record.commit_timestamp);
  return text;
}

}  // namespace testkit::isolation
