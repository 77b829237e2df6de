// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/table.hpp>

#include <testkit/mvcc/decoded.hpp>

namespace testkit::mvcc {

void Table::add(const std::string& rows) {
  std::istringstream all(rows);
  Batch batch;
  for (std::string row; std::getline(all, row, ';');) add_row(batch, row);
  set_up(batch);
}

void Table::add_lock(const std::string& key, const Lock& lock) {
  Batch batch;
  batch.put(Family::lock, patina::mvcc::encode_key(key), encode(lock));
  set_up(batch);
}

void Table::set_up(const Batch& batch) { REQUIRE(engine_.set_up(batch).has_value()); }

void Table::write(const Batch& batch) { REQUIRE(engine_.write(batch).has_value()); }

std::optional<std::string> Table::place(Batch& batch, const std::string& key, Timestamp start,
                                        const std::string& word) {
  std::string value = long_text(word);
  if (value.size() <= patina::mvcc::short_value_bytes_max) return value;
  batch.put(Family::data, patina::mvcc::encode_version(key, start), std::move(value));
  return std::nullopt;
}

void Table::add_row(Batch& batch, const std::string& row) {
  std::istringstream words(row);
  std::string key, kind, value, of, primary = "a";
  std::uint64_t start = 0, commit = 0;
  char at = 0;
  words >> key >> kind;
  if (key.empty()) return;
  const bool is_lock = kind == "lock";
  if (is_lock) words >> kind;
  words >> start;
  const Timestamp from{start};
  if (!is_lock && kind != "rollback") words >> at >> commit;
  if (kind == "put") words >> value;
  if (words >> of >> primary) REQUIRE(of == "of");
  std::optional<std::string> kept;
  if (kind == "put") kept = place(batch, key, from, value);
  if (is_lock) {
    const LockKind lock = kind == "put" ? LockKind::put : LockKind::erase;
    const bool is_held = kind == "held";
    batch.put(Family::lock, patina::mvcc::encode_key(key),
              encode(Lock{lock, is_held ? key : primary, from, 1000,
                          is_held ? patina::mvcc::newest : from + 1, kept}));
  } else {
    const auto record = kind == "put"     ? RecordKind::put
                        : kind == "erase" ? RecordKind::erase
                                          : RecordKind::rollback;
    const Timestamp version = record == RecordKind::rollback ? from : Timestamp{commit};
    batch.put(Family::write, patina::mvcc::encode_version(key, version),
              encode(Record{record, from, kept}));
  }
}

namespace {

// Converts the rows of a view to text.
class Tabulator {
 public:
  explicit Tabulator(const patina::storage::View& view) : view_(view) {}

  std::string text() {
    add_locks();
    add_records();
    std::string text;
    for (const auto& [order, row] : rows_) text += (text.empty() ? "" : "; ") + row;
    text += strays();
    return text.starts_with("; ") ? text.substr(2) : text;
  }

 private:
  void add_locks() {
    const auto cursor = view_.cursor(Family::lock);
    for (cursor->seek(""); cursor->is_valid(); cursor->next()) {
      const std::string key = decoded(patina::mvcc::decode_key, "encode_key", cursor->key());
      const Lock lock = decoded(patina::mvcc::decode_lock, "encode(Lock)", cursor->value());
      std::string& row = rows_[std::string(cursor->key())];
      const bool is_held = patina::mvcc::is_held(lock);
      row = key + " lock " + (is_held ? "held" : std::string(name_of(lock.kind))) + " " +
            to_string(lock.start);
      if (lock.kind == LockKind::put) row += value(key, lock.start, lock.short_value);
      if (lock.primary != (is_held ? key : "a")) row += " of " + lock.primary;
    }
  }
  void add_records() {
    const auto cursor = view_.cursor(Family::write);
    for (cursor->seek(""); cursor->is_valid(); cursor->next()) {
      const auto [key, at] = decoded(patina::mvcc::decode_version, "encode_version", cursor->key());
      const Record record = decoded(patina::mvcc::decode_record, "encode(Record)", cursor->value());
      std::string& row = rows_[std::string(cursor->key())];
      row = key + " " + std::string(name_of(record.kind)) + " " + to_string(record.start);
      if (record.kind != RecordKind::rollback) row += "@" + to_string(at);
      if (record.kind == RecordKind::put) row += value(key, record.start, record.short_value);
    }
  }
  std::string value(const std::string& key, Timestamp start,
                    const std::optional<std::string>& short_value) {
    if (short_value) return " " + short_text(*short_value);
    const std::string row = patina::mvcc::encode_version(key, start);
    owned_.insert(row);
    return " " + short_text(view_.get(Family::data, row).value_or("(its value is missing)"));
  }
  // Lists the long values that no lock or record refers to, and the safepoint.
  std::string strays() const {
    std::string text;
    const auto cursor = view_.cursor(Family::data);
    for (cursor->seek(""); cursor->is_valid(); cursor->next()) {
      if (owned_.contains(std::string(cursor->key()))) continue;
      if (cursor->key() == patina::mvcc::safepoint_row) {
        text += "; safepoint " + to_string(patina::mvcc::decode_safepoint(cursor->value()));
        continue;
      }
      const auto [key, start] =
          decoded(patina::mvcc::decode_version, "encode_version", cursor->key());
      text += "; " + key + " long " + to_string(start) + " " + short_text(cursor->value());
    }
    return text;
  }

  const patina::storage::View& view_;
  std::map<std::string, std::string> rows_;  // the text of each row, by its encoded key
  std::set<std::string> owned_;
};

}  // namespace

std::string Table::text() const { return Tabulator(*engine_.peek()).text(); }

}  // namespace testkit::mvcc
