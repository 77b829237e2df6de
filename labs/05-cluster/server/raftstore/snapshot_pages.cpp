// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/snapshot_pages.hpp>

#include <patina/mvcc/key.hpp>
#include <patina/storage/crc32c.hpp>
#include <server/client/size_limits.hpp>

namespace patina::cluster {

// Each stored row's key begins with encode_key() of the user's key. That encoding preserves order,
// so a range of user keys is one range of rows.
storage::Ingest deletion_of(const KeyRange& keys) {
  storage::Ingest range;
  range.begin = mvcc::encode_key(keys.begin);
  if (keys.end) range.end = mvcc::encode_key(*keys.end);
  return range;
}

SnapshotReader::SnapshotReader(std::unique_ptr<storage::View> view, const KeyRange& keys)
    : view_(std::move(view)), range_(deletion_of(keys)), next_(range_.begin) {}

storage::Batch SnapshotReader::next(std::size_t bytes_max) {
  storage::Batch page;
  std::size_t bytes = 0;
  for (; !is_done(); ++family_, next_ = range_.begin) {
    const storage::Family family = storage::families[family_];
    const std::unique_ptr<storage::Cursor> cursor = view_->cursor(family);
    for (cursor->seek(next_); cursor->is_valid(); cursor->next()) {
      std::string key(cursor->key());
      if (range_.end && key >= *range_.end) break;
      if (bytes >= bytes_max) {
        next_ = std::move(key);
        return page;
      }
      std::string value(cursor->value());
      bytes += write_cost(key.size(), value.size(), 0);
      page.put(family, std::move(key), std::move(value));
      if (!cursor->is_valid()) break;  // the value could not be read
    }
  }
  return page;
}

std::shared_ptr<StagedPages> StagedPages::create(storage::Directory& files) {
  static constexpr std::string_view name = "snapshot.tmp";
  auto staged = std::make_shared<StagedPages>();
  const bool is_made = files.open(name, true, staged->file_) == storage::Errno::none &&
                       files.remove(name) == storage::Errno::none;
  return is_made ? staged : nullptr;
}

bool StagedPages::append(const std::string& page) {
  const std::uint64_t offset = pages_.empty() ? 0 : pages_.back().offset + pages_.back().size;
  pages_.push_back({offset, page.size(), storage::crc32c(page)});
  has_failed_ = has_failed_ || file_->write(offset, page) != storage::Errno::none;
  return !has_failed_;
}

StagedPages::Page StagedPages::read_next() {
  std::optional<storage::Batch> page;
  const Extent extent = pages_.at(read_++);
  std::string bytes;
  if (!has_failed_ && file_->read(extent.offset, extent.size, bytes) == storage::Errno::none &&
      storage::crc32c(bytes) == extent.checksum)
    page = storage::decode_batch(bytes);
  if (!page) return unexpected(storage::EngineError{"a staged snapshot does not read back"});
  return page;
}

}  // namespace patina::cluster
