// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/transfers.hpp>

#include <patina/mvcc/safepoint.hpp>
#include <server/raftstore/region_rows.hpp>

namespace patina::cluster {

std::vector<TakePage> pages_out(const storage::View& view, const Region& region, Applied applied,
                                raft::Message message, const raft::Configuration& members,
                                std::uint64_t transfer) {
  message.snapshot = std::make_shared<const raft::Snapshot>(
      raft::Snapshot{applied.index, applied.term, members, {}});
  message.offset = 0;
  message.chunk = {};
  message.is_last = true;
  ByteWriter writer;
  put(writer, message);
  std::vector<TakePage> pages;
  std::vector<storage::Batch> all = pages_of(view, region.keys, page_bytes_max);
  const mvcc::Timestamp safepoint = mvcc::safepoint_in(view);
  if (safepoint != mvcc::Timestamp{}) mvcc::keep_safepoint(all.back(), safepoint);
  for (const storage::Batch& rows : all) {
    TakePage page{region.group, transfer, pages.size(), false, region, storage::encode(rows), {}};
    pages.push_back(std::move(page));
  }
  pages.back().is_last = true;
  pages.back().message = std::move(writer).take();
  return pages;
}

std::optional<ArrivedRegion> PagesIn::take(NodeId from, TakePage page, bool& is_taken) {
  Coming& coming = coming_[{from, page.group}];
  if (page.page == 0) coming = {page.transfer, 0, {}};
  std::optional<storage::Batch> rows = storage::decode_batch(page.rows);
  is_taken = rows && coming.transfer == page.transfer && coming.next == page.page;
  if (!is_taken) return std::nullopt;
  coming.rows.add(std::move(*rows));
  ++coming.next;
  if (!page.is_last) return std::nullopt;
  ByteReader reader(page.message);
  ArrivedRegion arrived{std::move(page.region), std::move(coming.rows), get_message(reader)};
  is_taken = reader.is_whole() && arrived.message.snapshot != nullptr;
  coming_.erase({from, page.group});
  if (!is_taken) return std::nullopt;
  return arrived;
}

}  // namespace patina::cluster
