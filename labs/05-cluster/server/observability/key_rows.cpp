// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/observability/key_rows.hpp>

#include <patina/mvcc/key.hpp>

namespace patina::seeing {

KeyWalk::KeyWalk(const storage::View& view, std::string_view from)
    : locks_(view.cursor(storage::Family::lock)),
      records_(view.cursor(storage::Family::write)),
      values_(view.cursor(storage::Family::data)),
      scout_(view.cursor(storage::Family::write)) {
  for (const auto* const cursor : {&locks_, &records_, &values_, &scout_})
    (*cursor)->seek(mvcc::encode_key(from));
}

std::optional<std::string> KeyWalk::key() const {
  std::optional<std::string> first;
  const auto consider = [&first](std::optional<std::string> key) {
    if (key && (!first || *key < *first)) first = std::move(key);
  };
  if (locks_->is_valid()) consider(mvcc::decode_key(locks_->key()));
  for (const auto* const cursor : {&records_, &values_})
    if ((*cursor)->is_valid())
      if (auto version = mvcc::decode_version((*cursor)->key())) consider(std::move(version->key));
  return first;
}

KeyRows KeyWalk::take(std::string key) {
  KeyRows rows;
  const std::string prefix = mvcc::encode_key(key);
  rows.key = std::move(key);
  const auto each = [&](storage::Cursor& cursor, const auto& read) {
    for (; cursor.is_valid() && cursor.key().starts_with(prefix); cursor.next(), ++rows.count)
      rows.unreadable += read(cursor) ? 0 : 1;
  };
  each(*locks_, [&](const storage::Cursor& at) {
    rows.lock = mvcc::decode_lock(at.value());
    return rows.lock.has_value();
  });
  each(*records_, [&](const storage::Cursor& at) {
    const auto version = mvcc::decode_version(at.key());
    auto record = mvcc::decode_record(at.value());
    if (version && record) rows.records.emplace_back(version->at, std::move(*record));
    return version && record;
  });
  each(*values_, [&](const storage::Cursor& at) {
    const auto version = mvcc::decode_version(at.key());
    if (version) rows.values.insert(version->at);
    return version.has_value();
  });
  return rows;
}

bool KeyWalk::has_more_than(const std::string& key, std::uint64_t records) {
  const std::string prefix = mvcc::encode_key(key);
  if (scout_->is_valid() && scout_->key() < prefix) scout_->seek(prefix);
  for (; scout_->is_valid() && scout_->key().starts_with(prefix); scout_->next())
    if (records-- == 0) return true;
  return false;
}

KeyRows KeyWalk::take_part(std::string key, mvcc::Timestamp& from, std::uint64_t records) {
  KeyRows rows;
  const std::string prefix = mvcc::encode_key(key);
  rows.key = std::move(key);
  const auto look_for_value = [&](mvcc::Timestamp start) {
    const std::string wanted = mvcc::encode_version(rows.key, start);
    values_->seek(wanted);
    if (values_->is_valid() && values_->key() == wanted) rows.values.insert(start);
  };
  if (from == mvcc::newest && locks_->is_valid() && locks_->key() == prefix) {
    rows.lock = mvcc::decode_lock(locks_->value());
    rows.unreadable += rows.lock ? 0 : 1;
    if (rows.lock) look_for_value(rows.lock->start);
  }
  records_->seek(mvcc::encode_version(rows.key, std::exchange(from, mvcc::newest)));
  for (; records_->is_valid() && records_->key().starts_with(prefix); ++rows.count) {
    const auto version = mvcc::decode_version(records_->key());
    if (version && rows.count >= records) {
      from = version->at;
      break;
    }
    auto record = mvcc::decode_record(records_->value());
    rows.unreadable += version && record ? 0 : 1;
    if (record && !record->short_value) look_for_value(record->start);
    if (version && record) rows.records.emplace_back(version->at, std::move(*record));
    if (records_->is_valid()) records_->next();
  }
  return rows;
}

}  // namespace patina::seeing
