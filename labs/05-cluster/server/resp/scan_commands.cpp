// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/scan_commands.hpp>

#include <patina/mvcc/transaction.hpp>
#include <server/client/open_transactions.hpp>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <cstdint>
#include <cstdlib>

namespace patina::resp {
namespace {

using ScanPlace = Result<std::optional<std::string>, mvcc::Unreachable>;

constexpr std::size_t scan_page_bytes = 1 << 20;

Task<ScanPlace> find_scan_place(DataScope& scope, std::uint64_t cursor) {
  std::optional<std::string> place = scope.cursors.find(cursor);
  if (place || !ScanCursors::is_cursor(cursor)) co_return place;
  mvcc::Range range("", std::nullopt, scan_page_rows);
  for (std::size_t seen = 0; seen < cursor_search_keys; seen += range.limit) {
    const ScanPage page = co_await read_scan_page(scope, range, true);
    if (!page.has_value()) co_return unexpected(page.error());
    for (const mvcc::Pair& pair : page.value()) {
      range.begin = pair.key + '\0';
      if (ScanCursors::number_of(range.begin) == cursor) co_return std::optional(range.begin);
    }
    if (page.value().size() < range.limit) break;
  }
  co_return place;
}

// Runs one SCAN from the key `place`. COUNT is only a hint, as in Redis: the reply ends earlier if
// the keys visited are too large in total, or too costly to match against the pattern.
Task<DataReply> scan_from(DataScope& scope, std::string place, const detail::ScanWords& options) {
  mvcc::Range range(std::move(place));
  std::vector<std::string> keys;
  auto left = static_cast<std::size_t>(options.count);
  const std::size_t bytes_max = std::min(
      scan_page_bytes, match_steps_max / (options.pattern ? options.pattern->size() + 1 : 1));
  bool is_last = false;
  for (std::size_t bytes = 0; left > 0 && bytes < bytes_max && !is_last;) {
    range.limit = std::min(left, scan_page_rows);
    const ScanPage page = co_await read_scan_page(scope, range, true);
    if (!page.has_value()) co_return unexpected(page.error());
    auto pair = page.value().begin();
    for (; pair != page.value().end() && bytes < bytes_max; ++pair, --left) {
      bytes += pair->key.size();
      range.begin = pair->key + '\0';
      if (!options.wants_strings) continue;
      if (options.pattern && !matches_key(*options.pattern, pair->key)) continue;
      keys.push_back(bulk(pair->key));
      if (!scope.may_reply(keys.back().size())) co_return scope.refused();
    }
    is_last = pair == page.value().end() && page.value().size() < range.limit;
  }
  const std::uint64_t next = is_last ? 0 : scope.cursors.keep(range.begin);
  co_return list({bulk(std::to_string(next)), list(keys)});
}

// Redis reads a cursor with strtoul.
std::optional<std::uint64_t> parse_cursor(const std::string& word) {
  char* stop = nullptr;
  errno = 0;
  const std::uint64_t cursor = std::strtoull(word.c_str(), &stop, 10);
  const bool has_space = std::isspace(static_cast<unsigned char>(word[0])) != 0;
  if (has_space || *stop != '\0' || errno == ERANGE) return std::nullopt;
  return cursor;
}

}  // namespace

Task<ScanPage> read_scan_page(DataScope& scope, const mvcc::Range& range, bool is_keys_only) {
  if (scope.entry != nullptr) {
    scope.entry->is_keys_only = is_keys_only;
    scope.entry->scan_bytes = 0;
  }
  return scope.transaction.scan(range);
}

bool matches_key(std::string_view pattern, std::string_view key) {
  return matches(pattern, key) && (!key.empty() || pattern.size() <= 1);
}

Task<DataReply> run_scan(DataScope& scope, const Words& words) {
  const std::optional<std::uint64_t> cursor = parse_cursor(words[1]);
  if (!cursor) co_return error("ERR invalid cursor");
  const detail::ScanWords options = detail::scan_words(words);
  if (options.trouble) co_return error(*options.trouble);
  ScanPlace place = co_await find_scan_place(scope, *cursor);
  if (!place.has_value()) co_return unexpected(place.error());
  if (!place.value()) co_return error("ERR invalid cursor: begin again with 0");
  co_return co_await scan_from(scope, std::move(*place.value()), options);
}

// The first page is short. The size of its rows then decides how many rows the next page asks for.
Task<DataReply> run_range(DataScope& scope, const Words& words) {
  mvcc::Range range(words.size() > 1 ? words[1] : "");
  if (words.size() > 2 && !words[2].empty()) range.end = words[2];
  const std::int64_t limit = words.size() > 3 ? detail::integer(words[3]).value_or(0) : INT64_MAX;
  if (limit < 1) co_return error("ERR value is not an integer or out of range");
  std::string rows;
  std::size_t count = 0;
  std::size_t row_bytes = scan_page_bytes / 2;
  while (count < static_cast<std::size_t>(limit) && (!range.end || range.begin < *range.end)) {
    const std::size_t fitting = std::max<std::size_t>(scan_page_bytes / row_bytes, 1);
    range.limit = std::min(static_cast<std::size_t>(limit) - count, fitting);
    const ScanPage page = co_await read_scan_page(scope, range, false);
    if (!page.has_value()) co_return unexpected(page.error());
    row_bytes = scan_page_bytes / scan_page_rows;
    for (const mvcc::Pair& pair : page.value()) {
      const std::string row = bulk(pair.key) + bulk(pair.value);
      if (!scope.may_reply(row.size())) co_return scope.refused();
      rows += row;
      row_bytes = std::max(row_bytes, row.size());
    }
    count += page.value().size();
    if (page.value().size() < range.limit) break;
    range.begin = page.value().back().key + '\0';
  }
  co_return list_of(2 * count, std::move(rows));
}

}  // namespace patina::resp
