// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The model of one key's rows in a DrawnHistory.
#include <testkit/mvcc/drawn_history.hpp>

#include <utility>

namespace testkit::mvcc {
namespace {

using patina::mvcc::LockKind;
using patina::mvcc::RecordKind;

// Returns a short value, which the caller stores inline in a lock or a record. A long value goes
// into key.long_values, and nothing is returned.
KeyHistory::Value store_value(KeyHistory& key, KeyHistory::Timestamp start,
                              const KeyHistory::Value& value) {
  if (!value || value->size() <= patina::mvcc::short_value_bytes_max) return value;
  key.long_values[start] = *value;
  return std::nullopt;
}

void add_record(KeyHistory& key, KeyHistory::Entry entry) {
  auto place = key.records.begin();
  while (place != key.records.end() && place->at > entry.at) ++place;
  key.records.insert(place, std::move(entry));
}

}  // namespace

KeyHistory::KeyHistory() = default;
KeyHistory::KeyHistory(const KeyHistory& other) = default;
KeyHistory& KeyHistory::operator=(const KeyHistory& other) = default;
KeyHistory::~KeyHistory() = default;

bool KeyHistory::is_locked_by(Timestamp start) const { return lock && lock->start == start; }

bool KeyHistory::is_held_by(Timestamp start) const { return is_locked_by(start) && is_held(*lock); }

const KeyHistory::Entry* KeyHistory::record_of(Timestamp start) const {
  for (const Entry& entry : records)
    if (entry.record.start == start) return &entry;
  return nullptr;
}

const KeyHistory::Entry* KeyHistory::commit_of(Timestamp start) const {
  const Entry* const entry = record_of(start);
  return entry != nullptr && entry->record.kind != RecordKind::rollback ? entry : nullptr;
}

const KeyHistory::Entry* KeyHistory::version_at(Timestamp at) const {
  for (const Entry& entry : records)
    if (entry.at <= at && entry.record.kind != RecordKind::rollback) return &entry;
  return nullptr;
}

KeyHistory::Value KeyHistory::value_at(Timestamp at) const {
  const Entry* const version = version_at(at);
  if (version == nullptr || version->record.kind == RecordKind::erase) return std::nullopt;
  if (version->record.short_value) return version->record.short_value;
  return long_values.at(version->record.start);
}

patina::mvcc::Mutation KeyHistory::mutation() const {
  return {written ? LockKind::put : LockKind::erase, name, written.value_or("")};
}

void KeyHistory::add_lock(patina::mvcc::Lock fields, const Value& value) {
  fields.kind = value ? LockKind::put : LockKind::erase;
  fields.short_value = store_value(*this, fields.start, value);
  lock = std::move(fields);
}

void KeyHistory::add_commit(Timestamp start, Timestamp at, const Value& value) {
  const RecordKind kind = value ? RecordKind::put : RecordKind::erase;
  add_record(*this, {at, {kind, start, store_value(*this, start, value)}});
}

void KeyHistory::commit_lock(Timestamp at) {
  const RecordKind kind = lock->kind == LockKind::put ? RecordKind::put : RecordKind::erase;
  add_record(*this, {at, {kind, lock->start, lock->short_value}});
  lock.reset();
}

void KeyHistory::roll_back(Timestamp start) {
  if (is_locked_by(start)) {
    lock.reset();
    long_values.erase(start);
  }
  add_record(*this, {start, {RecordKind::rollback, start, std::nullopt}});
}

}  // namespace testkit::mvcc
