// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/data_commands.hpp>

#include <patina/mvcc/transaction.hpp>

#include <algorithm>
#include <charconv>
#include <limits>

namespace patina::resp {
namespace detail {
namespace {

std::optional<std::int64_t> integer(std::string_view text) {
  std::int64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number);
  if (text.empty() || error != std::errc() || stop != end) return std::nullopt;
  return number;
}

std::optional<std::string> too_large(const Words& words, std::size_t keys_from, std::size_t step) {
  for (std::size_t i = keys_from; i < words.size(); i += step) {
    if (words[i].size() > key_bytes_max)
      return "ERR a key has at most " + std::to_string(key_bytes_max) + " bytes";
    if (step == 2 && i + 1 < words.size() && words[i + 1].size() > value_bytes_max)
      return "ERR a value has at most " + std::to_string(value_bytes_max) + " bytes";
  }
  return std::nullopt;
}

Task<DataReply> set(mvcc::Transaction& transaction, Words words) {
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
    auto found = co_await transaction.get(words[1]);
    if (!found.has_value()) co_return unexpected(found.error());
    old = std::move(found.value());
  }
  const bool is_set = !(wants_new && old) && !(wants_old && !old);
  if (is_set) transaction.put(words[1], words[2]);
  if (gives_old) co_return maybe(old);
  co_return is_set ? simple("OK") : nothing();
}

// DEL and EXISTS count the keys that were there; EXISTS one that is named twice twice.
Task<DataReply> count(mvcc::Transaction& transaction, Words words, bool erases) {
  std::int64_t found = 0;
  for (std::size_t i = 1; i < words.size(); ++i) {
    const auto value = co_await transaction.get(words[i]);
    if (!value.has_value()) co_return unexpected(value.error());
    if (!value.value()) continue;
    ++found;
    if (erases) transaction.erase(words[i]);
  }
  co_return number(found);
}

Task<DataReply> get_all(mvcc::Transaction& transaction, Words words) {
  std::vector<std::string> values;
  for (std::size_t i = 1; i < words.size(); ++i) {
    const auto value = co_await transaction.get(words[i]);
    if (!value.has_value()) co_return unexpected(value.error());
    values.push_back(maybe(value.value()));
  }
  co_return list(values);
}

Task<DataReply> add(mvcc::Transaction& transaction, std::string key, std::int64_t by) {
  const auto value = co_await transaction.get(key);
  if (!value.has_value()) co_return unexpected(value.error());
  const std::optional<std::int64_t> old = value.value() ? integer(*value.value()) : 0;
  std::int64_t sum = 0;
  if (!old) co_return error("ERR value is not an integer or out of range");
  if (__builtin_add_overflow(*old, by, &sum))
    co_return error("ERR increment or decrement would overflow");
  transaction.put(std::move(key), std::to_string(sum));
  co_return number(sum);
}

Task<DataReply> scan(mvcc::Transaction& transaction, Words words, ScanCursors& cursors) {
  const ScanWords options = scan_words(words);
  if (options.trouble) co_return error(*options.trouble);
  const std::optional<std::int64_t> cursor = integer(words[1]);
  const std::optional<std::string> place =
      cursor ? cursors.find(static_cast<std::uint64_t>(*cursor)) : std::nullopt;
  if (!place) co_return error("ERR invalid cursor: begin again with 0");
  mvcc::Range range;
  range.begin = *place;
  range.limit = static_cast<std::size_t>(options.count);
  const auto pairs = co_await transaction.scan(range);
  if (!pairs.has_value()) co_return unexpected(pairs.error());
  std::vector<std::string> keys;
  for (const mvcc::Pair& pair : pairs.value())
    if (!options.pattern || matches(*options.pattern, pair.key)) keys.push_back(bulk(pair.key));
  const bool is_last = pairs.value().size() < range.limit;
  const std::uint64_t next = is_last ? 0 : cursors.keep(pairs.value().back().key + '\0');
  co_return list({bulk(std::to_string(next)), list(keys)});
}

// RANGE [begin [end [limit]]]: keys and values in order, for people. Redis has no such command.
Task<DataReply> range(mvcc::Transaction& transaction, Words words) {
  mvcc::Range range;
  range.limit = 100;
  if (words.size() > 1) range.begin = words[1];
  if (words.size() > 2 && !words[2].empty()) range.end = words[2];
  if (words.size() > 3) {
    const std::optional<std::int64_t> limit = integer(words[3]);
    if (!limit || *limit < 1) co_return error("ERR value is not an integer or out of range");
    range.limit = static_cast<std::size_t>(*limit);
  }
  const auto pairs = co_await transaction.scan(range);
  if (!pairs.has_value()) co_return unexpected(pairs.error());
  std::vector<std::string> replies;
  for (const mvcc::Pair& pair : pairs.value()) {
    replies.push_back(bulk(pair.key));
    replies.push_back(bulk(pair.value));
  }
  co_return list(replies);
}

}  // namespace

ScanWords scan_words(const Words& words) {
  ScanWords scan;
  for (std::size_t i = 2; i < words.size(); i += 2) {
    const std::string option = upper(words[i]);
    const bool has_value = i + 1 < words.size();
    if (has_value && option == "MATCH") {
      scan.pattern = words[i + 1];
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

std::optional<std::string> ScanCursors::find(std::uint64_t number) const {
  if (number == 0) return std::string();
  const auto found = places_.find(number);
  if (found == places_.end()) return std::nullopt;
  return found->second;
}

std::uint64_t ScanCursors::keep(std::string place) {
  if (places_.size() == kept_max) places_.erase(places_.begin());
  places_.emplace(++last_, std::move(place));
  return last_;
}

Task<DataReply> run_data(mvcc::Transaction& transaction, Words words, ScanCursors& cursors) {
  const std::string name = upper(words.front());
  const bool has_pairs = name == "MSET" || name == "SET";
  if (auto trouble = detail::too_large(words, 1, has_pairs ? 2 : 1); trouble && name != "SCAN")
    co_return error(*trouble);
  if (name == "GET") {
    const auto value = co_await transaction.get(words[1]);
    if (!value.has_value()) co_return unexpected(value.error());
    co_return maybe(value.value());
  }
  if (name == "SET") co_return co_await detail::set(transaction, std::move(words));
  if (name == "MSET") {
    for (std::size_t i = 1; i < words.size(); i += 2) transaction.put(words[i], words[i + 1]);
    co_return simple("OK");
  }
  if (name == "MGET") co_return co_await detail::get_all(transaction, std::move(words));
  if (name == "SCAN") co_return co_await detail::scan(transaction, std::move(words), cursors);
  if (name == "RANGE") co_return co_await detail::range(transaction, std::move(words));
  if (name == "DEL" || name == "EXISTS") {
    co_return co_await detail::count(transaction, std::move(words), name == "DEL");
  }
  std::optional<std::int64_t> by = words.size() > 2 ? detail::integer(words[2]) : 1;
  const bool is_down = name.starts_with("DECR");
  if (!by || (is_down && *by == std::numeric_limits<std::int64_t>::min()))
    co_return error("ERR value is not an integer or out of range");
  co_return co_await detail::add(transaction, words[1], is_down ? -*by : *by);
}

}  // namespace patina::resp
