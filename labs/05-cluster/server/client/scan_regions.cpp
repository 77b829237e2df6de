// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/cluster_service.hpp>

#include <patina/cluster/region_map.hpp>
#include <patina/mvcc/client.hpp>

namespace patina::cluster {

namespace {

mvcc::Scan clip_scan(mvcc::Scan scan, const KeyRange& keys) {
  scan.begin = std::max(scan.begin, keys.begin);
  if (keys.end && (!scan.end || *keys.end < *scan.end)) scan.end = keys.end;
  return scan;
}

// Narrows the scan to the keys after this page, which came from the region with the range `keys`.
// Returns false if no keys are left.
bool advance_scan(mvcc::Scan& scan, const KeyRange& keys, const mvcc::Scan::Answer& page) {
  scan.limit -= std::min<std::uint64_t>(scan.limit, page.rows.size());
  const bool stays = page.has_more && !page.rows.empty();
  if (scan.is_backward) {
    scan.end = stays ? page.rows.back().key : keys.begin;
    return *scan.end > scan.begin;
  }
  if (!stays && !keys.end) return false;
  scan.begin = stays ? page.rows.back().key + '\0' : *keys.end;
  return !scan.end || scan.begin < *scan.end;
}

}  // namespace

Task<Result<ClusterService::ScannedPage, ClusterService::Lost>> ClusterService::scan_page(
    mvcc::Scan scan, bool is_keys_only) {
  const Time deadline = asker_.deadline();
  Attempt attempt;
  while (asker_.is_before(deadline)) {
    // A backward scan begins in the region that holds the keys just before `end`.
    FindRegion first{scan.is_backward ? scan.end.value_or("") : scan.begin, scan.is_backward};
    const Route* const found =
        scan.is_backward ? asker_.map().find_before(first.key) : asker_.map().find(first.key);
    if (found == nullptr) {
      co_await asker_.look_up(std::move(first), deadline, attempt);
      continue;
    }
    KeyRange keys = found->region.keys;
    RegionRequest piece{*found, clip_scan(scan, keys), is_keys_only};
    std::optional<Result<mvcc::Answer, Lost>> answer =
        co_await ask_piece(std::move(piece), deadline, attempt, &keys);
    if (!answer) continue;
    if (!answer->has_value()) co_return unexpected(std::move(answer->error()));
    ScannedPage page{std::get<mvcc::Scan::Answer>(std::move(answer->value())), scan};
    page.answer.has_more = advance_scan(page.rest, keys, page.answer);
    co_return page;
  }
  co_return unexpected(Lost{attempt.what});
}

Task<Result<mvcc::Answer, ClusterService::Lost>> ClusterService::scan_regions(mvcc::Scan scan) {
  const OpenTransaction* const entry = open_.find(scan.at);
  const bool is_keys_only = entry != nullptr && entry->is_keys_only;
  std::size_t bytes = entry != nullptr ? entry->scan_bytes : 0;
  mvcc::Scan::Answer all;
  do {
    Result<ScannedPage, Lost> page = co_await scan_page(scan, is_keys_only);
    if (!page.has_value()) co_return unexpected(std::move(page.error()));
    scan = std::move(page->rest);
    all.has_more = page->answer.has_more;
    for (mvcc::Scan::Row& row : page->answer.rows) {
      bytes += write_cost(row.key.size(), row.value.size(), 0);
      all.rows.push_back(std::move(row));
    }
    if (bytes > limits_.scan_bytes)
      co_return unexpected(Lost{"a scan returns at most " + std::to_string(limits_.scan_bytes) +
                                    " bytes: ask for fewer rows",
                                true});
  } while (all.has_more && scan.limit > 0);
  // A page that met locks will be read again, so its bytes are not counted yet.
  OpenTransaction* const still = open_.find(scan.at);
  if (still != nullptr && mvcc::blockers_of(all).empty()) still->scan_bytes = bytes;
  co_return mvcc::Answer(std::move(all));
}

}  // namespace patina::cluster
