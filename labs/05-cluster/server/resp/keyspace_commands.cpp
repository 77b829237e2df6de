// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/keyspace_commands.hpp>

#include <patina/mvcc/transaction.hpp>
#include <server/client/size_limits.hpp>
#include <server/resp/scan_commands.hpp>

#include <algorithm>
#include <random>

namespace patina::resp {
namespace {

constexpr std::size_t random_choice_rows = 64;

// The keys that can match: those that begin with the pattern's literal prefix.
mvcc::Range range_of_pattern(const std::string& pattern) {
  mvcc::Range range(pattern.substr(0, pattern.find_first_of("*?[\\")));
  std::string end = range.begin.substr(0, range.begin.find_last_not_of('\xff') + 1);
  if (end.empty()) return range;
  end.back() = static_cast<char>(static_cast<unsigned char>(end.back()) + 1);
  range.end = std::move(end);
  return range;
}

// Returns a random key that is above `low`, and not above `high`. REQUIRES: low < high.
std::string random_cut(const std::string& low, const std::string& high, std::mt19937_64& random) {
  const auto [in_low, in_high] = std::ranges::mismatch(low, high);
  const int least = in_low == low.end() ? 0 : static_cast<unsigned char>(*in_low) + 1;
  std::uniform_int_distribution<int> byte(least, static_cast<unsigned char>(*in_high));
  return std::string(high.begin(), in_high) + static_cast<char>(byte(random));
}

}  // namespace

// A page ends early once matching has used match_steps_max, so that the event loop does not stall.
Task<DataReply> run_keys(DataScope& scope, const Words& words) {
  const std::string& pattern = words[1];
  if (pattern.size() > key_bytes_max) co_return error(detail::too_long("pattern", key_bytes_max));
  mvcc::Range range = range_of_pattern(pattern);
  range.limit = scan_page_rows;
  std::string keys;
  std::size_t count = 0;
  for (bool is_last = false; !is_last;) {
    const ScanPage page = co_await read_scan_page(scope, range, true);
    if (!page.has_value()) co_return unexpected(page.error());
    auto pair = page.value().begin();
    for (std::size_t steps = 0; pair != page.value().end() && steps < match_steps_max; ++pair) {
      steps += pattern.size() * pair->key.size();
      range.begin = pair->key + '\0';
      if (!matches_key(pattern, pair->key)) continue;
      const std::string key = bulk(pair->key);
      if (!scope.may_reply(key.size())) co_return scope.refused();
      keys += key;
      ++count;
    }
    is_last = pair == page.value().end() && page.value().size() < range.limit;
    is_last = is_last || (range.end && range.begin >= *range.end);
  }
  co_return list_of(count, std::move(keys));
}

Task<DataReply> run_dbsize(DataScope& scope, const Words& /*words*/) {
  mvcc::Range range("", std::nullopt, scan_page_rows);
  for (std::int64_t count = 0;;) {
    const ScanPage page = co_await read_scan_page(scope, range, true);
    if (!page.has_value()) co_return unexpected(page.error());
    count += std::ssize(page.value());
    if (page.value().size() < range.limit) co_return number(count);
    range.begin = page.value().back().key + '\0';
  }
}

// Splits the range at a random key after its first page and keeps a random side, until the range
// fits into one page. Any key can be chosen, though not all are equally likely.
Task<DataReply> run_randomkey(DataScope& scope, const Words& /*words*/) {
  static thread_local std::uint64_t calls = 0;  // gives each call in a transaction its own seed
  std::mt19937_64 random(scope.transaction.start().value() + (++calls << 32));
  mvcc::Range range("", std::nullopt, random_choice_rows);
  for (;;) {
    const ScanPage page = co_await read_scan_page(scope, range, true);
    if (!page.has_value()) co_return unexpected(page.error());
    const std::vector<mvcc::Pair>& rows = page.value();
    if (rows.empty()) co_return nothing(scope.protocol);
    std::string last = rows.back().key;
    if (rows.size() == range.limit) {
      const mvcc::Range backward(range.begin, range.end, 1, true);
      const ScanPage tail = co_await read_scan_page(scope, backward, true);
      if (!tail.has_value()) co_return unexpected(tail.error());
      if (!tail.value().empty()) last = tail.value().front().key;
    }
    if (last <= rows.back().key) {
      std::string reply = bulk(rows[random() % rows.size()].key);
      co_return scope.may_reply(reply.size()) ? std::move(reply) : scope.refused();
    }
    std::string cut = random_cut(rows.back().key, last, random);
    if (random() % 2 == 0)
      range.begin = std::move(cut);
    else
      range.end = std::move(cut);
  }
}

bool is_valid_flush(const Words& words) {
  return words.size() == 1 ||
         (words.size() == 2 && (is_word(words[1], "SYNC") || is_word(words[1], "ASYNC")));
}

Task<DataReply> run_flush(DataScope& scope, const Words& words) {
  if (!is_valid_flush(words)) co_return error(detail::syntax_error);
  mvcc::Range range;
  const auto is_done = co_await erase_some(scope, range, mvcc::Range::no_limit);
  if (!is_done.has_value()) co_return unexpected(is_done.error());
  co_return scope.refusal ? scope.refused() : simple("OK");
}

Task<Result<bool, mvcc::Unreachable>> erase_some(DataScope& scope, mvcc::Range& range,
                                                 std::size_t bytes) {
  std::vector<std::string> keys;
  bool is_last = false;
  for (std::size_t cost = 0, least = 0; cost <= bytes && !is_last;) {
    if (least > cluster::transaction_bytes_max) break;  // too much already: may_write() will refuse
    range.limit = std::min(scan_page_rows, 2 + (bytes - cost) / cluster::write_cost(0, 0, 0));
    ScanPage page = co_await read_scan_page(scope, range, true);
    if (!page.has_value()) co_return unexpected(page.error());
    auto pair = page.value().begin();
    for (; pair != page.value().end() && cost <= bytes; ++pair) {
      keys.push_back(std::move(pair->key));
      cost += cluster::write_cost(keys.back().size(), 0, keys.front().size());
      least += cluster::write_cost(keys.back().size(), 0, 0);
    }
    is_last = pair == page.value().end() && page.value().size() < range.limit;
    if (!keys.empty()) range.begin = keys.back() + '\0';
  }
  Footprint::Writes writes;
  for (const std::string& key : keys) writes.emplace_hint(writes.end(), key, 0);
  if (!scope.may_write(writes)) co_return false;
  for (std::string& key : keys) scope.transaction.erase(std::move(key));
  co_return is_last;
}

}  // namespace patina::resp
