// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/data_commands.hpp>

#include <patina/base/assert.hpp>
#include <patina/mvcc/transaction.hpp>
#include <server/resp/key_commands.hpp>
#include <server/resp/keyspace_commands.hpp>
#include <server/resp/scan_commands.hpp>
#include <server/resp/value_commands.hpp>

#include <algorithm>
#include <charconv>

namespace patina::resp {
namespace detail {

std::optional<std::int64_t> integer(std::string_view text) {
  if (text.starts_with("-0") || (text.starts_with('0') && text.size() > 1)) return std::nullopt;
  std::int64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number);
  if (text.empty() || error != std::errc() || stop != end) return std::nullopt;
  return number;
}

std::string too_long(std::string_view what, std::size_t bytes_max) {
  return "ERR a " + std::string(what) + " has at most " + std::to_string(bytes_max) + " bytes";
}

ScanWords scan_words(const Words& words) {
  ScanWords scan;
  for (std::size_t i = 2; i < words.size() && !scan.trouble; i += 2) {
    const bool has_value = i + 1 < words.size();
    if (has_value && is_word(words[i], "MATCH")) {
      scan.pattern = words[i + 1];
      if (scan.pattern->size() > key_bytes_max) scan.trouble = too_long("pattern", key_bytes_max);
    } else if (has_value && is_word(words[i], "COUNT")) {
      const std::optional<std::int64_t> count = integer(words[i + 1]);
      if (!count || *count < 1) scan.trouble = count ? syntax_error : not_an_integer;
      scan.count = std::min<std::int64_t>(count.value_or(1), 10'000);
    } else if (has_value && is_word(words[i], "TYPE")) {
      scan.wants_strings = is_word(words[i + 1], "STRING");
    } else {
      scan.trouble = syntax_error;
    }
  }
  return scan;
}

}  // namespace detail

namespace {

struct DataHandler {
  std::string_view name;
  Task<DataReply> (*run)(DataScope&, const Words&);
};

// All other data commands are in value_commands.hpp.
constexpr DataHandler data_handlers[] = {
    {"DEL", run_del},        {"UNLINK", run_del},    {"EXISTS", run_exists},
    {"TOUCH", run_exists},   {"MGET", run_mget},     {"MSET", run_mset},
    {"MSETNX", run_mset},    {"RENAME", run_rename}, {"RENAMENX", run_rename},
    {"COPY", run_copy},      {"SCAN", run_scan},     {"RANGE", run_range},
    {"KEYS", run_keys},      {"DBSIZE", run_dbsize}, {"RANDOMKEY", run_randomkey},
    {"FLUSHALL", run_flush}, {"FLUSHDB", run_flush},
};

std::optional<std::string> oversized_word(const CommandRow& row, const Words& words) {
  // RANGE's bounds may be one byte longer than a key, because a client asks for the next page by
  // appending a zero byte to the last key.
  const bool is_range = row.name == "RANGE";
  const KeyPositions keys = is_range ? detail::two_keys : row.keys;
  for (std::size_t i = 1; i < words.size(); ++i) {
    if (words[i].size() <= key_bytes_max + (is_range ? 1 : 0)) continue;
    const bool is_key = keys.first != 0 && i >= keys.first && (keys.last == 0 || i <= keys.last) &&
                        (i - keys.first) % keys.step == 0;
    if (is_key) return detail::too_long("key", key_bytes_max);
    if (words[i].size() > value_bytes_max) return detail::too_long("value", value_bytes_max);
  }
  return std::nullopt;
}

Task<DataReply> reply_at_once(std::string reply) { co_return reply; }

Task<DataReply> run_on_value(DataScope& scope, const Words& words, ValueCommand command,
                             bool is_read) {
  const std::string& key = words[1];
  std::optional<std::string> old;
  if (is_read) {
    auto found = co_await scope.transaction.get(key);
    if (!found.has_value()) co_return unexpected(found.error());
    old = std::move(found.value());
  }
  ValueEdit edit = command(words, old, scope.protocol);
  if (edit.reply.starts_with('$') && !scope.may_reply(edit.reply.size())) co_return scope.refused();
  if (edit.value || edit.erases) {
    if (!scope.may_write({{key, edit.value ? edit.value->size() : 0}})) co_return scope.refused();
    if (edit.value)
      scope.transaction.put(key, std::move(*edit.value));
    else
      scope.transaction.erase(key);
  }
  co_return std::move(edit.reply);
}

}  // namespace

bool DataScope::may_write(const Footprint::Writes& writes) {
  refusal = footprint.add_writes(writes);
  return !refusal;
}

bool DataScope::may_reply(std::size_t bytes) {
  refusal = footprint.add_reply(bytes);
  return !refusal;
}

std::vector<std::string_view> keys_read_by(const Words& words) {
  const CommandRow& row = *find_command(words.front());
  if (!needs_values(row, words)) return {};
  std::vector<std::string_view> keys = keys_of(row, words);
  std::erase_if(keys, [](std::string_view key) { return key.size() > key_bytes_max; });
  return keys;
}

Task<DataReply> run_data(DataScope& scope, const Words& words) {
  const CommandRow* const row = find_command(words.front());
  PATINA_ASSERT(row != nullptr, "the caller has checked the command");
  if (auto trouble = oversized_word(*row, words)) return reply_at_once(error(*trouble));
  if (const ValueCommand command = find_value_command(row->name))
    return run_on_value(scope, words, command, needs_values(*row, words));
  const auto* const handler = std::ranges::find(data_handlers, row->name, &DataHandler::name);
  PATINA_ASSERT(handler != std::end(data_handlers), "each data command has a handler");
  return handler->run(scope, words);
}

}  // namespace patina::resp
