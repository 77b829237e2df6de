// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/scan_steps.hpp>

#include <patina/mvcc/key.hpp>
#include <patina/timer.hpp>
#include <server/raftstore/bounded_execute.hpp>

#include <algorithm>

namespace patina::cluster {

namespace {

std::optional<std::string> user_key_at(const storage::Cursor& cursor, storage::Family family) {
  if (!cursor.is_valid()) return std::nullopt;
  if (family == storage::Family::lock) return mvcc::decode_key(cursor.key());
  std::optional<mvcc::VersionKey> version = mvcc::decode_version(cursor.key());
  return version ? std::optional(std::move(version->key)) : std::nullopt;
}

// Moves the cursor past all versions of `key`. It tries a few steps before it seeks, because most
// keys have few versions, and a step costs much less than a seek.
void skip_versions(storage::Cursor& cursor, const std::string& key, bool is_backward) {
  const std::string prefix = mvcc::encode_key(key);
  for (int steps = 0; steps < 4; ++steps) {
    is_backward ? cursor.previous() : cursor.next();
    if (!cursor.is_valid() || !cursor.key().starts_with(prefix)) return;
  }
  if (is_backward)
    cursor.seek_before(prefix);
  else
    cursor.seek(mvcc::encode_key(key + '\0'));
}

// Returns the key that the scan reaches in this column family after `count` other keys. Returns
// nothing if its range has too few keys.
std::optional<std::string> key_after(const storage::View& view, storage::Family family,
                                     const mvcc::Scan& scan, std::uint64_t count) {
  const KeyRange range{scan.begin, scan.end};
  const std::unique_ptr<storage::Cursor> cursor = view.cursor(family);
  if (!scan.is_backward)
    cursor->seek(mvcc::encode_key(scan.begin));
  else if (scan.end)
    cursor->seek_before(mvcc::encode_key(*scan.end));
  else
    cursor->seek_last();
  for (;; --count) {
    std::optional<std::string> key = user_key_at(*cursor, family);
    if (!key || !range.has(*key)) return std::nullopt;
    if (count == 0) return key;
    skip_versions(*cursor, *key, scan.is_backward);
  }
}

}  // namespace

std::uint64_t first_step_keys(const mvcc::Scan& scan) {
  // Visit some spare keys, so that a few deleted keys do not shorten the page.
  constexpr std::uint64_t spare_keys = 64;
  return std::min(scan.limit, step_rows_max) + spare_keys;
}

std::optional<KeyRange> narrow_scan(const NodeStore& store, mvcc::Scan& scan, std::uint64_t keys) {
  const std::unique_ptr<storage::View> view = store.engine.view();
  const KeyRange whole{scan.begin, scan.end};
  std::optional<KeyRange> rest;
  for (const storage::Family family : {storage::Family::write, storage::Family::lock}) {
    const std::optional<std::string> cut = key_after(*view, family, scan, keys);
    if (!cut) continue;
    rest = whole;
    if (scan.is_backward)
      rest->end = scan.begin = *cut + '\0';
    else
      scan.end = rest->begin = *cut;
  }
  // Called for its side effect: after a read error, has_failed() stops the node. Its result can be
  // ignored here, because the scan is correct wherever its range was cut.
  static_cast<void>(store.has_failed(*view));
  return rest;
}

Task<Reply> scan_in_steps(const StoreContext& context, AskRegion question,
                          std::function<Task<Reply>(AskRegion)> ask) {
  const Time deadline = context.driver.now() + context.config.patience.attempt / 4;
  auto& scan = std::get<mvcc::Scan>(question.request);
  std::optional<KeyRange> unread = KeyRange{scan.begin, scan.end};

  for (std::uint64_t keys = first_step_keys(scan);; keys = context.config.rpc.batch_rows) {
    scan.begin = unread->begin;
    scan.end = unread->end;
    unread = narrow_scan(context.store, scan, keys);
    Task<Reply> step = ask(question);
    Reply reply = co_await std::move(step);
    auto* const page = std::get_if<mvcc::Scan::Answer>(std::get_if<mvcc::Answer>(&reply));
    if (page == nullptr) co_return reply;
    if (!page->rows.empty() || page->has_more || !unread) {
      page->has_more = page->has_more || unread.has_value();
      co_return reply;
    }
    if (context.driver.now() >= deadline) break;
    co_await sleep_for(std::chrono::milliseconds(1));
  }
  Trouble unfinished = trouble_of(Trouble::Kind::not_ready, "it is still skipping deleted keys");
  unfinished.regions.push_back({question.group, *unread, question.epoch});
  co_return unfinished;
}

}  // namespace patina::cluster
