// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/data_commands.hpp>

#include <patina/mvcc/transaction.hpp>
#include <server/resp/scan_commands.hpp>

#include <algorithm>
#include <charconv>
#include <limits>

namespace patina::resp {
namespace detail {

std::optional<std::int64_t> integer(std::string_view text) {
  std::int64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number);
  if (text.empty() || error != std::errc() || stop != end) return std::nullopt;
  return number;
}

namespace {

std::optional<std::string> too_large(const Words& words, std::size_t keys_from, std::size_t step) {
  for (std::size_t i = keys_from; i < words.size(); i += step) {
    if (words[i].size() > key_bytes_max)
      return "ERR a key has at most " + std::to_string(key_bytes_max) + " bytes";
    if (step == 2 && i + 1 < words.size() && words[i + 1].size() > value_bytes_max)
      return "ERR a value has at most " + std::to_string(value_bytes_max) + " bytes";
  }
  return std::nullopt;
}

bool put(DataScope& scope, const std::string& key, const std::string& value) {
  if (!scope.may_write({{key, value.size()}})) return false;
  scope.transaction.put(key, value);
  return true;
}

std::string put_all(DataScope& scope, const Words& words) {
  Footprint::Writes writes;
  for (std::size_t i = 1; i < words.size(); i += 2) writes[words[i]] = words[i + 1].size();
  if (!scope.may_write(writes)) return scope.refused();
  for (std::size_t i = 1; i < words.size(); i += 2) scope.transaction.put(words[i], words[i + 1]);
  return simple("OK");
}

Task<DataReply> set(DataScope& scope, const Words& words) {
  bool wants_new = false, wants_old = false, gives_old = false;
  for (std::size_t i = 3; i < words.size(); ++i) {
    const std::string option = upper(words[i]);
    if (option != "NX" && option != "XX" && option != "GET")
      co_return error("ERR syntax error: SET knows NX, XX and GET; keys do not expire here");
    (option == "NX" ? wants_new : option == "XX" ? wants_old : gives_old) = true;
  }
  if (wants_new && wants_old) co_return error("ERR syntax error");
  std::optional<std::string> old;
  if (words.size() > 3) {
    auto found = co_await scope.transaction.get(words[1]);
    if (!found.has_value()) co_return unexpected(found.error());
    old = std::move(found.value());
  }
  const bool is_set = !(wants_new && old) && !(wants_old && !old);
  if (gives_old && old && !scope.may_reply(old->size())) co_return scope.refused();
  if (is_set && !put(scope, words[1], words[2])) co_return scope.refused();
  if (gives_old) co_return maybe(old);
  co_return is_set ? simple("OK") : nothing();
}

// DEL and EXISTS count the keys that were there; EXISTS one that is named twice twice.
Task<DataReply> count(DataScope& scope, const Words& words, bool erases) {
  std::int64_t found = 0;
  Footprint::Writes erased;
  for (std::size_t i = 1; i < words.size(); ++i) {
    const auto value = co_await scope.transaction.get(words[i]);
    if (!value.has_value()) co_return unexpected(value.error());
    if (value.value() && (!erases || erased.emplace(words[i], 0).second)) ++found;
  }
  if (!scope.may_write(erased)) co_return scope.refused();
  for (const auto& write : erased) scope.transaction.erase(std::string(write.first));
  co_return number(found);
}

// GET and MGET.
Task<DataReply> get_all(DataScope& scope, const Words& words, bool is_list) {
  std::string values;
  for (std::size_t i = 1; i < words.size(); ++i) {
    const auto value = co_await scope.transaction.get(words[i]);
    if (!value.has_value()) co_return unexpected(value.error());
    const std::string reply = maybe(value.value());
    if (!scope.may_reply(reply.size())) co_return scope.refused();
    values += reply;
  }
  if (is_list) values = list_of(words.size() - 1, std::move(values));
  co_return values;
}

Task<DataReply> add(DataScope& scope, const std::string& key, std::int64_t by) {
  const auto value = co_await scope.transaction.get(key);
  if (!value.has_value()) co_return unexpected(value.error());
  const std::optional<std::int64_t> old = value.value() ? integer(*value.value()) : 0;
  std::int64_t sum = 0;
  if (!old) co_return error("ERR value is not an integer or out of range");
  if (__builtin_add_overflow(*old, by, &sum))
    co_return error("ERR increment or decrement would overflow");
  if (!put(scope, key, std::to_string(sum))) co_return scope.refused();
  co_return number(sum);
}

}  // namespace

ScanWords scan_words(const Words& words) {
  ScanWords scan;
  for (std::size_t i = 2; i < words.size(); i += 2) {
    const std::string option = upper(words[i]);
    const bool has_value = i + 1 < words.size();
    if (has_value && option == "MATCH") {
      scan.pattern = words[i + 1];
      if (scan.pattern->size() > key_bytes_max)
        scan.trouble = "ERR a pattern has at most " + std::to_string(key_bytes_max) + " bytes";
    } else if (has_value && option == "COUNT") {
      const std::optional<std::int64_t> count = integer(words[i + 1]);
      if (!count || *count < 1) scan.trouble = "ERR value is not an integer or out of range";
      scan.count = std::min<std::int64_t>(count.value_or(1), 10'000);
    } else if (!has_value || option != "TYPE") {
      scan.trouble = "ERR syntax error";
    }
  }
  return scan;
}

}  // namespace detail

bool DataScope::may_write(const Footprint::Writes& writes) {
  refusal = footprint.add_writes(writes);
  return !refusal;
}

bool DataScope::may_reply(std::size_t bytes) {
  refusal = footprint.add_reply(bytes);
  return !refusal;
}

Task<DataReply> run_data(mvcc::Transaction& transaction, Words words, ScanCursors& cursors) {
  Footprint footprint;
  DataScope scope{transaction, cursors, footprint};
  co_return co_await run_data(scope, words);
}

Task<DataReply> run_data(DataScope& scope, const Words& words) {
  const std::string name = upper(words.front());
  if (name == "SCAN") co_return co_await run_scan(scope, words);
  const bool has_pairs = name == "MSET" || name == "SET";
  if (auto trouble = detail::too_large(words, 1, has_pairs ? 2 : 1)) co_return error(*trouble);
  if (name == "GET" || name == "MGET")
    co_return co_await detail::get_all(scope, words, name == "MGET");
  if (name == "SET") co_return co_await detail::set(scope, words);
  if (name == "MSET") co_return detail::put_all(scope, words);
  if (name == "RANGE") co_return co_await run_range(scope, words);
  if (name == "DEL" || name == "EXISTS")
    co_return co_await detail::count(scope, words, name == "DEL");
  std::optional<std::int64_t> by = words.size() > 2 ? detail::integer(words[2]) : 1;
  const bool is_down = name.starts_with("DECR");
  if (!by || (is_down && *by == std::numeric_limits<std::int64_t>::min()))
    co_return error("ERR value is not an integer or out of range");
  co_return co_await detail::add(scope, words[1], is_down ? -*by : *by);
}

}  // namespace patina::resp
