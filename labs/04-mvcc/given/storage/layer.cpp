// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/layer.hpp>

namespace patina::storage {

// The memory that a row needs besides its key and value: a map node (72 bytes), a list node (56),
// and malloc's overhead for four blocks.
constexpr std::size_t layer_row_overhead_bytes = 192;
constexpr std::size_t layer_small_row_bytes_max = 1024;

Layer::Versions& Layer::versions_of(const Change& change) {
  constexpr std::size_t hinted_rows_min = 1024, slot_count = 32'768, timestamp_bytes = 8;
  Rows& rows = rows_[index(change.family)];
  if (change.family != Family::write || rows.size() < hinted_rows_min) return rows[change.key];
  hints_.slots.resize(slot_count);
  std::string_view key = change.key;
  if (key.size() > timestamp_bytes) key.remove_suffix(timestamp_bytes);
  const std::size_t hash = std::hash<std::string_view>{}(key);
  Hints::Hint& hint = hints_.slots[hash % slot_count];
  const bool is_known = hash != 0 && hint.hash == hash;
  hint = {hash, rows.try_emplace(is_known ? hint.row : rows.end(), change.key)};
  return hint.row->second;
}

// Erases a lock by removing its row, if the engine below has no lock on that key. bytes() goes on
// counting the space that the lock and its erasure take in the write-ahead log, because bytes() is
// also used to limit the log's size.
bool Layer::drop_lock(const std::string& key, const LockTest& is_absent_below) {
  constexpr std::size_t logged_overhead_bytes = 48;
  Rows& locks = rows_[index(Family::lock)];
  const auto row = locks.find(key);
  if (row == locks.end() || !is_absent_below(key)) return false;
  const Value& lock = row->second.front().value;
  const std::size_t logged = key.size() + logged_overhead_bytes;
  bytes_ = bytes_ + logged - layer_row_overhead_bytes;
  if (key.size() + (lock ? lock->size() : 0) <= layer_small_row_bytes_max)
    small_bytes_ = small_bytes_ + logged - layer_row_overhead_bytes;
  locks.erase(row);
  return true;
}

void Layer::apply(const Batch& batch, const Notes& notes, std::uint64_t now, std::uint64_t seen,
                  const LockTest& is_absent_below) {
  // Rows may be removed only while no View is open, because a View's cursor may be on any row.
  const bool may_drop = seen == 0 && is_absent_below;
  for (const Change& change : batch.changes()) {
    const bool unlocks = change.family == Family::lock && !change.value;
    if (may_drop && unlocks && drop_lock(change.key, is_absent_below)) continue;
    Versions& versions = versions_of(change);
    if (seen == 0 && !versions.empty()) versions.erase_after(versions.begin(), versions.end());
    if (!versions.empty() && versions.front().at > seen)
      versions.front() = {now, change.value};
    else
      versions.push_front({now, change.value});
    const std::size_t bytes = change.key.size() + (change.value ? change.value->size() : 0);
    bytes_ += bytes + layer_row_overhead_bytes;
    if (bytes <= layer_small_row_bytes_max) small_bytes_ += bytes + layer_row_overhead_bytes;
  }
  for (const auto& [name, value] : notes) notes_.insert_or_assign(name, value);
  changes_ += batch.changes().size();
}

Batch Layer::batch() const {
  Batch batch;
  for (const Family family : families)
    for (const auto& [key, versions] : rows(family)) {
      const Value& value = versions.front().value;
      value ? batch.put(family, key, *value) : batch.erase(family, key);
    }
  return batch;
}

}  // namespace patina::storage
