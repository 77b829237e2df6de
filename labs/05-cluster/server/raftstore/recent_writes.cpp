// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/recent_writes.hpp>

#include <patina/base/assert.hpp>
#include <patina/mvcc/key.hpp>

#include <algorithm>
#include <functional>

namespace patina::cluster {

void RecentWrites::raise_floor(mvcc::Timestamp fresh) {
  floor_ = std::max(floor_.value_or(fresh), fresh);
}

void RecentWrites::note(const storage::Batch& batch) {
  for (const storage::Change& change : batch.changes()) {
    if (change.family != storage::Family::write || !change.value) continue;
    const std::optional<mvcc::VersionKey> version = mvcc::decode_version(change.key);
    PATINA_ASSERT(version.has_value(), "a row of the family `write` has a key and a timestamp");
    mvcc::Timestamp& slot = slots_[slot_of(version->key)];
    slot = std::max(slot, version->at);
  }
}

bool RecentWrites::may_have(std::string_view key, mvcc::Timestamp since) const {
  return !floor_ || *floor_ >= since || slots_[slot_of(key)] >= since;
}

std::size_t RecentWrites::slot_of(std::string_view key) {
  return std::hash<std::string_view>{}(key) % slot_count;
}

PrewriteView::PrewriteView(const storage::View& below, const mvcc::Prewrite& prewrite,
                           const RecentWrites& recent)
    : below_(below) {
  storage::Batch records;
  std::unique_ptr<storage::Cursor> cursor;
  for (const mvcc::Mutation& mutation : prewrite.mutations) {
    if (!recent.may_have(mutation.key, prewrite.start)) continue;
    if (cursor == nullptr) cursor = below.cursor(storage::Family::write);
    const std::string oldest = mvcc::encode_version(mutation.key, prewrite.start);
    for (cursor->seek(mvcc::encode_key(mutation.key));
         cursor->is_valid() && cursor->key() <= oldest; cursor->next())
      records.put(storage::Family::write, std::string(cursor->key()), std::string(cursor->value()));
  }
  const auto written = records_.write(records);
  PATINA_ASSERT(written.has_value(), "a write to memory does not fail");
  records_view_ = records_.view();
}

std::optional<std::string> PrewriteView::get(storage::Family family, std::string_view key) const {
  return (family == storage::Family::write ? *records_view_ : below_).get(family, key);
}

std::unique_ptr<storage::Cursor> PrewriteView::cursor(storage::Family family) const {
  return (family == storage::Family::write ? *records_view_ : below_).cursor(family);
}

std::optional<storage::EngineError> PrewriteView::failure() const { return below_.failure(); }

}  // namespace patina::cluster
