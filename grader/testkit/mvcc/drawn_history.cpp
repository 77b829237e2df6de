// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/drawn_history.hpp>

#include <patina/mvcc/key.hpp>
#include <patina/mvcc/record.hpp>
#include <patina/mvcc/safepoint.hpp>
#include <patina/storage/bytes_io.hpp>
#include <testkit/by_field.hpp>
#include <testkit/mvcc/decoded.hpp>
#include <testkit/mvcc/noted_engine.hpp>
#include <testkit/mvcc/words.hpp>

#include <algorithm>
#include <utility>

namespace testkit::mvcc {
namespace {

using patina::mvcc::Lock;
using patina::mvcc::RecordKind;
using patina::mvcc::Timestamp;
using patina::storage::Batch;
using patina::storage::Family;

std::string key_words(const std::string& key) { return "\"" + printable(key) + "\""; }

std::string record_words(Timestamp at, const patina::mvcc::Record& record) {
  std::string text = std::string(name_of(record.kind)) + " " + to_string(record.start);
  if (record.kind != RecordKind::rollback || at != record.start) text += "@" + to_string(at);
  return record.short_value ? text + " \"" + short_text(*record.short_value) + "\"" : text;
}

std::string history_words(const KeyHistory& key) {
  std::string text;
  if (key.lock) text += "; " + in_full(*key.lock);
  if (key.lock && key.is_async) text += " of an async commit";
  if (key.lock && is_held(*key.lock)) text += ", which is pessimistic";
  for (const auto& [at, record] : key.records) text += "; " + record_words(at, record);
  for (const auto& [start, value] : key.long_values)
    text += "; long " + to_string(start) + " " + short_text(value);
  return text.substr(2);
}

// Encodes a lock's `secondaries` field as async_lock.hpp does. That header is not included here,
// because it includes the learner's code of task 4b.
std::string secondaries_field(const KeyHistory& key) {
  patina::storage::ByteWriter others;
  if (key.lock->primary == key.name)
    for (const std::string& name : key.secondaries) others.text(name);
  patina::storage::ByteWriter field;
  field.byte(128);
  field.text(std::move(others).take());
  return std::move(field).take();
}

Batch batch_of(const DrawnHistory::Keys& keys, Timestamp safepoint) {
  Batch batch;
  if (safepoint != Timestamp()) patina::mvcc::keep_safepoint(batch, safepoint);
  for (const KeyHistory& key : keys) {
    if (key.lock) {
      const std::string later = key.is_async ? secondaries_field(key) : "";
      batch.put(Family::lock, patina::mvcc::encode_key(key.name), encode(*key.lock) + later);
    }
    for (const auto& [at, record] : key.records)
      batch.put(Family::write, patina::mvcc::encode_version(key.name, at), encode(record));
    for (const auto& [start, value] : key.long_values)
      batch.put(Family::data, patina::mvcc::encode_version(key.name, start), value);
  }
  return batch;
}

// Returns true iff the batch turns the rows `before` into exactly the bytes of `after`. This fast
// path avoids building two engines for the comparison.
bool has_effect(const Batch& before, const Batch& batch, const Batch& after) {
  using patina::storage::Change;
  std::vector<Change> rows = before.changes();
  for (const Change& change : batch.changes()) {
    std::erase_if(rows, [&](const Change& row) {
      return row.family == change.family && row.key == change.key;
    });
    if (change.value) rows.push_back(change);
  }
  return std::is_permutation(rows.begin(), rows.end(), after.changes().begin(),
                             after.changes().end());
}

// Describes a row for the comparison. The optional fields at the end of a lock (its secondaries)
// are omitted, because a solution that rewrites the lock need not keep them.
std::string row_words(Family family, std::string_view row, std::string_view value) {
  if (family == Family::data && row == patina::mvcc::safepoint_row) return "the safepoint";
  if (family == Family::lock)
    return key_words(decoded(patina::mvcc::decode_key, "encode_key", row)) + " " +
           in_full(decoded(patina::mvcc::decode_lock, "encode(Lock)", value));
  const auto [key, at] = decoded(patina::mvcc::decode_version, "encode_version", row);
  if (family == Family::data)
    return key_words(key) + " long " + to_string(at) + " " + short_text(value);
  return key_words(key) + " " +
         record_words(at, decoded(patina::mvcc::decode_record, "encode(Record)", value));
}

std::string rows_words(const patina::storage::View& view) {
  std::string text;
  for (const Family family : {Family::lock, Family::write, Family::data}) {
    const auto cursor = view.cursor(family);
    for (cursor->seek(""); cursor->is_valid(); cursor->next())
      text += (text.empty() ? "" : "; ") + row_words(family, cursor->key(), cursor->value());
  }
  return text;
}

Kinds kinds_of(const KeyHistory& key, Timestamp start, Timestamp safepoint) {
  const KeyHistory::Entry* const before = key.version_at(start);
  const KeyHistory::Entry* const own = key.record_of(start);
  bool has_newer_commit = false;
  bool has_other_rollback = false;
  for (const auto& [at, record] : key.records) {
    if (record.start == start) continue;
    has_newer_commit |= record.kind != RecordKind::rollback && at > start;
    has_other_rollback |= record.kind == RecordKind::rollback;
  }
  const bool is_pessimistic = key.lock && is_held(*key.lock);
  const bool is_prewritten = key.is_locked_by(start) && !is_pessimistic;
  const bool is_others = key.lock && !key.is_locked_by(start);
  return {{"no rows", !key.lock && key.records.empty()},
          {"empty key", key.name.empty()},
          {"earlier put", before != nullptr && before->record.kind == RecordKind::put},
          {"earlier erase", before != nullptr && before->record.kind == RecordKind::erase},
          {"long value", !key.long_values.empty()},
          {"collected history", safepoint != Timestamp()},
          {"rollback of another", has_other_rollback},
          {"newer commit of another", has_newer_commit},
          {"own lock", is_prewritten},
          {"own lock with a raised min_commit", is_prewritten && key.lock->min_commit > start + 2},
          {"own lock above a newer commit", is_prewritten && has_newer_commit},
          {"own async-commit lock", is_prewritten && key.is_async},
          {"own pessimistic lock", key.is_held_by(start)},
          {"own commit", key.commit_of(start) != nullptr},
          {"own rollback", own != nullptr && own->record.kind == RecordKind::rollback},
          {"own record below another", own != nullptr && own != key.records.data()},
          {"older lock of another", is_others && key.lock->start < start},
          {"younger lock of another", is_others && key.lock->start > start},
          {"async-commit lock of another", is_others && key.is_async},
          {"pessimistic lock of another", is_others && is_pessimistic}};
}

}  // namespace

DrawnHistory::DrawnHistory(Dice& dice) : DrawnHistory(dice, draw_history) {}

DrawnHistory::DrawnHistory(Dice& dice, void (*draw)(DrawnHistory& rows, Dice& dice)) {
  draw(*this, dice);
  for (const KeyHistory& key : keys) {
    if (key.lock || !key.records.empty())
      step(key_words(key.name) + " has the rows: " + history_words(key));
  }
  drawn_ = batch_of(keys, safepoint);
  auto engine = std::make_unique<NotedEngine>();
  REQUIRE(engine->set_up(drawn_).has_value());
  view_ = engine->view();
  engine_ = std::move(engine);
}

DrawnHistory::~DrawnHistory() = default;

DrawnHistory::Named DrawnHistory::without_held(Named named) const {
  std::erase_if(named, [&](std::size_t index) { return keys[index].is_held_by(start); });
  return named;
}

std::vector<std::string> DrawnHistory::names(const Named& named) const {
  std::vector<std::string> list;
  for (const std::size_t index : named) list.push_back(keys[index].name);
  return list;
}

std::string DrawnHistory::show(const Named& named) const {
  std::string text;
  for (const std::size_t index : named)
    text += (text.empty() ? "" : ", ") + key_words(keys[index].name);
  return text;
}

// Rows print a timestamp as a plain number, but a failed check prints a large one as milliseconds
// and a counter. For a large timestamp this function shows both forms.
std::string DrawnHistory::show_time(Timestamp moment) {
  if (moment == patina::mvcc::newest) return "newest";
  if (milliseconds_of(moment) == 0) return to_string(moment);
  return to_string(moment) + " (" + in_full(moment) + ")";
}

void DrawnHistory::expect(const Batch& batch, const Keys& after) const {
  expect_rows(batch, after);
  // The contracts of 4c and 4d: "If nothing changes, the batch is empty."
  check(batch.is_empty() || drawn_ != batch_of(after, safepoint), "mvcc.request-work",
        "a request that changes nothing has an empty batch");
}

void DrawnHistory::expect_rows(const Batch& batch, const Keys& after) const {
  const Batch rows_after = batch_of(after, safepoint);
  if (batch.is_empty() ? drawn_ == rows_after : has_effect(drawn_, batch, rows_after)) return;
  NotedEngine stored;
  NotedEngine expected;
  REQUIRE(stored.set_up(drawn_).has_value());
  REQUIRE(stored.write(batch).has_value());
  REQUIRE(expected.set_up(rows_after).has_value());
  const std::string stored_rows = rows_words(*stored.peek());
  const std::string expected_rows = rows_words(*expected.peek());
  REQUIRE(by_field(stored_rows) == by_field(expected_rows));
  // Opening a view puts this engine's rows back into the report, in case a later check fails.
  static_cast<void>(engine_->view());
}

std::unique_ptr<patina::storage::Engine> DrawnHistory::engine_after(const Batch& batch) const {
  auto engine = std::make_unique<NotedEngine>();
  Batch all = drawn_;
  all.add(batch);
  REQUIRE(engine->set_up(all).has_value());
  return engine;
}

std::optional<Lock> DrawnHistory::lock_in(const Batch& batch, const std::string& key) {
  std::optional<Lock> lock;
  for (const patina::storage::Change& change : batch.changes()) {
    if (change.family == Family::lock && change.key == patina::mvcc::encode_key(key))
      lock = patina::mvcc::decode_lock(change.value.value_or(""));
  }
  return lock;
}

Kinds DrawnHistory::Selection::kinds() const {
  Kinds all;
  for (const std::size_t index : named) {
    for (const auto& kind : kinds_of(rows.keys[index], rows.start, rows.safepoint))
      all.push_back(kind);
  }
  return all;
}

}  // namespace testkit::mvcc
