// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/mvcc/async_lock.hpp>

namespace patina::mvcc {

namespace detail {

constexpr std::uint8_t secondaries_field = 128;

Lock decode_async(std::string_view bytes) {
  std::optional<Lock> lock = decode_lock(bytes);
  PATINA_ASSERT(lock.has_value(), "a row of the family `lock` holds a lock");
  // The encoding is deterministic, so encoding the lock again gives the size of its basic fields.
  // The fields that were added to the format later, such as the secondaries, follow them.
  storage::ByteReader added(bytes.substr(encode(*lock).size()));
  while (!added.is_at_end()) {
    const std::uint8_t name = added.byte();
    storage::ByteReader keys(added.text());
    if (name != secondaries_field) continue;
    lock->secondaries.emplace();
    while (!keys.is_at_end()) lock->secondaries->emplace_back(keys.text());
  }
  return std::move(*lock);
}

}  // namespace detail

std::string encode_async(const Lock& lock) {
  storage::ByteWriter added;
  if (lock.secondaries) {
    storage::ByteWriter keys;
    for (const std::string& key : *lock.secondaries) keys.text(key);
    added.byte(detail::secondaries_field);
    added.text(std::move(keys).take());
  }
  return encode(lock) + std::move(added).take();
}

std::optional<Lock> async_lock_on(const storage::View& view, std::string_view key) {
  const std::optional<std::string> bytes = view.get(storage::Family::lock, encode_key(key));
  if (!bytes) return std::nullopt;
  return detail::decode_async(*bytes);
}

bool is_async_on(const storage::View& view, std::string_view key, Timestamp start) {
  const std::optional<Lock> lock = async_lock_on(view, key);
  return lock && lock->start == start && lock->secondaries;
}

storage::Batch keep_secondaries(const storage::View& view, const storage::Batch& batch) {
  storage::Batch kept;
  for (const storage::Change& change : batch.changes()) {
    if (!change.value) {
      kept.erase(change.family, change.key);
      continue;
    }
    std::string value = *change.value;
    if (change.family == storage::Family::lock) {
      const std::optional<std::string> before = view.get(storage::Family::lock, change.key);
      Lock lock = detail::decode_async(value);
      if (before) lock.secondaries = detail::decode_async(*before).secondaries;
      value = encode_async(lock);
    }
    kept.put(change.family, change.key, std::move(value));
  }
  return kept;
}

std::optional<Blocker> newest_blocker(const storage::View& view, const Get& get) {
  if (get.at != newest) return std::nullopt;
  const std::optional<Lock> lock = async_lock_on(view, get.key);
  if (!lock || !lock->secondaries || !is_in_the_way(*lock, get.at, get.passes)) return std::nullopt;
  return Blocker{get.key, *lock};
}

}  // namespace patina::mvcc
