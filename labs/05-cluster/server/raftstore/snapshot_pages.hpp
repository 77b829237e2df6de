// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads and stores a region's snapshot page by page, so that neither the sender nor the receiver
// holds more than one page in memory.
//
// Interface:
//   SnapshotReader reader(view, keys)     on the sender
//   reader.next(bytes)                    the next page; it ends with the row that reaches `bytes`
//   reader.is_done()                      that page was the last one
//   StagedPages::create(files)            on the receiver: creates an unlinked temporary file for
//                                         the pages; null on an error
//   staged.append(page), read_next()      store an encoded page, and read the pages back in order;
//                                         each has a checksum
//   deletion_of(keys)                     an Ingest that deletes all rows of these keys
//
// Staged pages are never synced. A crash drops them, and the leader sends the snapshot again.
// Thread rule: a reader stays on the executor's thread. After create(), staged pages belong to the
// background thread.
#pragma once

#include <patina/cluster/region.hpp>
#include <patina/storage/file.hpp>
#include <patina/storage/sqlite_engine.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patina::cluster {

storage::Ingest deletion_of(const KeyRange& keys);

class SnapshotReader {
 public:
  SnapshotReader(std::unique_ptr<storage::View> view, const KeyRange& keys);

  storage::Batch next(std::size_t bytes_max);
  bool is_done() const { return family_ == std::size(storage::families); }
  const storage::View& view() const { return *view_; }

 private:
  std::unique_ptr<storage::View> view_;
  storage::Ingest range_;
  std::size_t family_ = 0;
  std::string next_;  // the row at which the next page begins
};

class StagedPages {
 public:
  using Page = Result<std::optional<storage::Batch>, storage::EngineError>;

  static std::shared_ptr<StagedPages> create(storage::Directory& files);

  [[nodiscard]] bool append(const std::string& page);
  bool is_read() const { return read_ == pages_.size(); }
  Page read_next();  // REQUIRES: !is_read()

 private:
  struct Extent {
    std::uint64_t offset = 0;
    std::size_t size = 0;
    std::uint32_t checksum = 0;
  };

  std::unique_ptr<storage::File> file_;
  std::vector<Extent> pages_;
  std::size_t read_ = 0;
  bool has_failed_ = false;
};

}  // namespace patina::cluster
