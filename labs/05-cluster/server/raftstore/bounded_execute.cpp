// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/bounded_execute.hpp>

#include <patina/mvcc/key.hpp>

#include <algorithm>
#include <memory>
#include <set>

namespace patina::cluster {

namespace {

// A view that loads long values (column family `data`) only until it has loaded `bytes`. After
// that, it returns empty values, and remembers which keys it has skipped.
class MeteredView final : public storage::View {
 public:
  MeteredView(const storage::View& below, std::size_t bytes) : below_(below), left_(bytes) {}

  std::optional<std::string> get(storage::Family family, std::string_view key) const override {
    if (family != storage::Family::data) return below_.get(family, key);
    if (left_ == 0)
      if (auto version = mvcc::decode_version(key)) {
        skipped_.insert(std::move(version->key));
        return std::string();
      }
    std::optional<std::string> value = below_.get(family, key);
    if (value) left_ -= std::min(left_, value->size());
    return value;
  }
  std::unique_ptr<storage::Cursor> cursor(storage::Family family) const override {
    return below_.cursor(family);
  }
  std::optional<storage::EngineError> failure() const override { return below_.failure(); }

  bool has_skipped(const std::string& key) const { return skipped_.contains(key); }

 private:
  const storage::View& below_;
  mutable std::size_t left_;
  mutable std::set<std::string> skipped_;
};

std::size_t blocker_bytes(const mvcc::Blocker& blocker) {
  const std::size_t value = blocker.lock.short_value ? blocker.lock.short_value->size() : 0;
  return write_cost(blocker.key.size(), value, blocker.lock.primary.size());
}

std::size_t row_bytes(const mvcc::Scan::Row& row) {
  return write_cost(row.key.size(), row.value.size(), 0) +
         (row.blocker ? blocker_bytes(*row.blocker) : 0);
}

mvcc::Done scan_page(const storage::View& view, mvcc::Scan scan, const RpcLimits& limits,
                     bool is_keys_only) {
  scan.limit = std::min(scan.limit, step_rows_max);
  const MeteredView metered(view, is_keys_only ? 0 : limits.batch_bytes);
  mvcc::Done done = mvcc::execute(metered, scan, {});
  auto* const page = std::get_if<mvcc::Scan::Answer>(&done.answer);
  if (page == nullptr || page->rows.empty()) return done;
  std::size_t kept = 0;
  for (std::size_t bytes = 0; kept < page->rows.size() && bytes < limits.batch_bytes; ++kept) {
    mvcc::Scan::Row& row = page->rows[kept];
    if (is_keys_only) row.value.clear();
    if (!is_keys_only && metered.has_skipped(row.key)) break;
    bytes += row_bytes(row);
  }
  // The first row's value was skipped, because a solution of task 4b may load values in another
  // order than it returns them. Read that row alone, with no limit on bytes.
  if (kept == 0) {
    scan.limit = 1;
    return mvcc::execute(view, scan, {});
  }
  page->has_more = page->has_more || kept < page->rows.size();
  page->rows.resize(kept);
  return done;
}

}  // namespace

mvcc::Done execute_bounded(const storage::View& view, const mvcc::Request& request,
                           mvcc::Timestamp newest_read, const RpcLimits& limits,
                           bool is_keys_only) {
  if (const auto* const scan = std::get_if<mvcc::Scan>(&request))
    return scan_page(view, *scan, limits, is_keys_only);
  if (const auto* const collect = std::get_if<mvcc::Collect>(&request)) {
    mvcc::Collect step = *collect;
    step.limit = std::min({step.limit, step_rows_max, std::uint64_t{limits.batch_rows}});
    return mvcc::execute(view, step, newest_read);
  }
  mvcc::Done done = mvcc::execute(view, request, newest_read);
  if (auto* const told = std::get_if<mvcc::Prewrite::Answer>(&done.answer)) {
    std::size_t kept = 0;
    for (std::size_t bytes = 0; kept < told->blockers.size() && bytes < limits.batch_bytes; ++kept)
      bytes += blocker_bytes(told->blockers[kept]);
    told->blockers.resize(kept);
  }
  return done;
}

mvcc::Done execute_batch_get(const storage::View& view, const mvcc::Scan& scan,
                             const BatchGet& batch, const RpcLimits& limits) {
  const KeyRange range{scan.begin, scan.end};
  const std::uint64_t bytes_max = std::min<std::uint64_t>(batch.bytes_max, limits.batch_bytes);
  mvcc::Scan::Answer page;
  std::uint64_t bytes = 0;
  for (const std::string& key : batch.keys) {
    mvcc::Done done = mvcc::execute(view, mvcc::Get{key, scan.at, {}}, {});
    auto& [value, blocker] = std::get<mvcc::Get::Answer>(done.answer);
    if (!value && !blocker && range.has(key)) continue;
    page.rows.push_back({key, std::move(value).value_or(""), std::move(blocker)});
    bytes += row_bytes(page.rows.back());
    page.has_more = bytes > bytes_max || !range.has(key);
    if (!page.has_more) continue;
    page.rows.pop_back();
    page.rows.push_back({key, "", std::nullopt});
    break;
  }
  return {{}, std::move(page)};
}

std::size_t answer_bytes(const mvcc::Answer& answer) {
  std::size_t bytes = 0;
  if (const auto* const get = std::get_if<mvcc::Get::Answer>(&answer); get && get->value)
    bytes = get->value->size();
  if (const auto* const page = std::get_if<mvcc::Scan::Answer>(&answer))
    for (const mvcc::Scan::Row& row : page->rows) bytes += row_bytes(row);
  return bytes;
}

}  // namespace patina::cluster
