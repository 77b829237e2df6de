// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/middle_search.hpp>

namespace patina::cluster {

MiddleSearch::MiddleSearch(KeyRange keys, std::size_t bytes)
    : keys_(std::move(keys)), bytes_(bytes), next_(mvcc::encode_key(keys_.begin)) {
  if (keys_.end) end_ = mvcc::encode_key(*keys_.end);
}

bool MiddleSearch::look(const storage::View& view) {
  const std::unique_ptr<storage::Cursor> cursor = view.cursor(families[family_]);
  const std::size_t before = all_;
  std::size_t rows = 0;
  for (cursor->seek(next_); cursor->is_valid(); cursor->next()) {
    if (end_ && cursor->key() >= *end_) break;
    if (rows == rows_a_step || all_ - before >= bytes_a_step) {
      next_ = cursor->key();
      return false;
    }
    ++rows;
    const std::string key(cursor->key());
    count(key, key.size() + cursor->value().size());
    if (!cursor->is_valid()) break;  // the value could not be read
  }
  next_ = mvcc::encode_key(keys_.begin);
  return ++family_ == families.size();
}

std::optional<std::string> MiddleSearch::middle() const {
  if (all_ < bytes_) return std::nullopt;
  std::size_t before = 0;
  for (const auto& [key, size] : samples_) {
    before += size;
    if (before >= all_ / 2 && key != keys_.begin) return key;
  }
  return std::nullopt;
}

void MiddleSearch::count(std::string_view key, std::size_t size) {
  all_ += size;
  since_ += size;
  if (since_ < bytes_ / 64) return;
  if (const auto version = mvcc::decode_version(key))
    samples_[version->key] += std::exchange(since_, 0);
}

}  // namespace patina::cluster
