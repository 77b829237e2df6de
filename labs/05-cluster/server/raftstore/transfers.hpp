// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Transfers: a region's rows for a replica that is too far behind for the log.
//
// For Raft, the snapshot of a region is a token without rows. When Raft wants to send a snapshot,
// the current rows are sent in pages, and then Raft's message, with the index and term of these
// rows. The receiver passes the message to its own Raft once the rows are durable. After a crash
// before that, the replica is still behind; after a later crash, it is up to date.
//
// Interface:
//   pages_out(view, region, ...)   the pages of a region, the last one with the message
//   PagesIn::take(from, page)     collects pages; returns the whole transfer after the last one
// Pages of a newer transfer replace those of an older one. A page out of order is refused, and then
// the sender begins again. Thread rule: one thread.
#pragma once

#include <patina/cluster/questions.hpp>
#include <patina/cluster/raft_codec.hpp>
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

// `message` is Raft's install_snapshot, or one like it: it gets the index and term of the rows.
std::vector<TakePage> pages_out(const storage::View& view, const Region& region, Applied applied,
                                raft::Message message, const raft::Configuration& members,
                                std::uint64_t transfer);

struct ArrivedRegion {
  Region region;
  storage::Batch rows;
  raft::Message message;
};

class PagesIn {
 public:
  // Sets `is_taken`: was this the page that was to come?
  std::optional<ArrivedRegion> take(NodeId from, TakePage page, bool& is_taken);

 private:
  struct Coming {
    std::uint64_t transfer = 0;
    std::uint64_t next = 0;  // page
    storage::Batch rows;
  };
  std::map<std::pair<NodeId, GroupId>, Coming> coming_;
};

}  // namespace patina::cluster
