// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Transfers: sends a region's snapshot as version 0.1.0 did, holding all of it in memory. This
// header remains for programs that still use it. The server itself now streams snapshots
// (server/raftstore/snapshot_sender.hpp).
//
// Interface:
//   pages_out(view, region, ...)   splits a region into pages; the last carries the Raft message
//   PagesIn::take(from, page)      collects pages; returns the whole transfer after the last one
// Pages of a newer transfer replace those of an older one. A page that arrives out of order is
// refused, and then the sender starts again.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/questions.hpp>
#include <patina/cluster/raft_codec.hpp>
#include <patina/cluster/region_rows.hpp>
#include <patina/mvcc/safepoint.hpp>
#include <patina/storage/engine.hpp>
#include <server/raftstore/replica_note.hpp>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::cluster {

inline constexpr std::size_t page_bytes_max = 1 << 20;

// Splits the region's rows into pages. The last page carries `message`, which is Raft's
// install_snapshot message or a similar one. The message gets a snapshot without data, which has
// the index and term (`applied`) at which the rows were read.
inline std::vector<TakePage> pages_out(const storage::View& view, const Region& region,
                                       Applied applied, raft::Message message,
                                       const raft::Configuration& members, std::uint64_t transfer) {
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

struct ArrivedRegion {
  Region region;
  storage::Batch rows;
  raft::Message message;
};

class PagesIn {
 public:
  // Sets `is_taken` to whether the page was accepted: it must be valid, and the next one expected.
  std::optional<ArrivedRegion> take(NodeId from, TakePage page, bool& is_taken);

 private:
  struct Coming {
    std::uint64_t transfer = 0;
    std::uint64_t next = 0;  // the number of the next expected page
    storage::Batch rows;
  };
  std::map<std::pair<NodeId, GroupId>, Coming> coming_;
};

inline std::optional<ArrivedRegion> PagesIn::take(NodeId from, TakePage page, bool& is_taken) {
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
