// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/key_commands.hpp>

#include <patina/mvcc/transaction.hpp>
#include <server/client/read_ahead.hpp>

#include <utility>

namespace patina::resp {

Task<DataReply> run_del(DataScope& scope, const Words& words) {
  cluster::ReadAhead ahead(scope.entry, keys_read_by(words));
  Footprint::Writes erased;
  for (std::size_t i = 1; i < words.size(); ++i) {
    const auto value = co_await scope.transaction.get(words[i]);
    if (!value.has_value()) co_return unexpected(value.error());
    if (value.value()) erased.emplace(words[i], 0);
  }
  if (!scope.may_write(erased)) co_return scope.refused();
  for (const auto& write : erased) scope.transaction.erase(std::string(write.first));
  co_return number(std::ssize(erased));
}

// A key that is named twice counts twice.
Task<DataReply> run_exists(DataScope& scope, const Words& words) {
  cluster::ReadAhead ahead(scope.entry, keys_read_by(words));
  std::int64_t found = 0;
  for (std::size_t i = 1; i < words.size(); ++i) {
    const auto value = co_await scope.transaction.get(words[i]);
    if (!value.has_value()) co_return unexpected(value.error());
    if (value.value()) ++found;
  }
  co_return number(found);
}

Task<DataReply> run_mget(DataScope& scope, const Words& words) {
  cluster::ReadAhead ahead(scope.entry, keys_read_by(words));
  std::string values;
  for (std::size_t i = 1; i < words.size(); ++i) {
    const auto value = co_await scope.transaction.get(words[i]);
    if (!value.has_value()) co_return unexpected(value.error());
    const std::string reply = maybe(value.value(), scope.protocol);
    if (!scope.may_reply(reply.size())) co_return scope.refused();
    values += reply;
  }
  co_return list_of(words.size() - 1, std::move(values));
}

// Like Redis, this rejects a key without a value only when the command runs, not when it is queued.
// So the rest of a MULTI still runs.
Task<DataReply> run_mset(DataScope& scope, const Words& words) {
  if (words.size() % 2 == 0) co_return error(wrong_arity(words.front()));
  cluster::ReadAhead ahead(scope.entry, keys_read_by(words));
  const bool wants_new = is_word(words.front(), "MSETNX");
  for (std::size_t i = 1; wants_new && i < words.size(); i += 2) {
    const auto value = co_await scope.transaction.get(words[i]);
    if (!value.has_value()) co_return unexpected(value.error());
    if (value.value()) co_return number(0);
  }
  Footprint::Writes writes;
  for (std::size_t i = 1; i < words.size(); i += 2) writes[words[i]] = words[i + 1].size();
  if (!scope.may_write(writes)) co_return scope.refused();
  for (std::size_t i = 1; i < words.size(); i += 2) scope.transaction.put(words[i], words[i + 1]);
  co_return wants_new ? number(1) : simple("OK");
}

Task<DataReply> run_rename(DataScope& scope, const Words& words) {
  const std::string &source = words[1], &target = words[2];
  const bool wants_new = is_word(words.front(), "RENAMENX");
  auto found = co_await scope.transaction.get(source);
  if (!found.has_value()) co_return unexpected(found.error());
  std::optional<std::string>& value = found.value();
  if (!value) co_return error("ERR no such key");
  if (source == target) co_return wants_new ? number(0) : simple("OK");
  if (wants_new) {
    const auto other = co_await scope.transaction.get(target);
    if (!other.has_value()) co_return unexpected(other.error());
    if (other.value()) co_return number(0);
  }
  if (!scope.may_write({{source, 0}, {target, value->size()}})) co_return scope.refused();
  scope.transaction.erase(source);
  scope.transaction.put(target, std::move(*value));
  co_return wants_new ? number(1) : simple("OK");
}

Task<DataReply> run_copy(DataScope& scope, const Words& words) {
  const std::string &source = words[1], &target = words[2];
  bool replaces = false;
  for (std::size_t i = 3; i < words.size(); ++i) {
    if (is_word(words[i], "REPLACE"))
      replaces = true;
    else if (!is_word(words[i], "DB") || i + 1 == words.size())
      co_return error(detail::syntax_error);
    else if (const auto trouble = database_complaint(words[++i]))
      co_return error(*trouble);
  }
  if (source == target) co_return error("ERR source and destination objects are the same");
  auto found = co_await scope.transaction.get(source);
  if (!found.has_value()) co_return unexpected(found.error());
  std::optional<std::string>& value = found.value();
  if (!value) co_return number(0);
  if (!replaces) {
    const auto other = co_await scope.transaction.get(target);
    if (!other.has_value()) co_return unexpected(other.error());
    if (other.value()) co_return number(0);
  }
  if (!scope.may_write({{target, value->size()}})) co_return scope.refused();
  scope.transaction.put(target, std::move(*value));
  co_return number(1);
}

std::optional<std::string> database_complaint(std::string_view word) {
  const std::optional<std::int64_t> index = detail::integer(word);
  if (!index) return std::string(detail::not_an_integer);
  if (!std::in_range<std::int32_t>(*index))
    return "ERR value is out of range, value must between -2147483648 and 2147483647";
  if (*index != 0) return "ERR DB index is out of range";
  return std::nullopt;
}

}  // namespace patina::resp
