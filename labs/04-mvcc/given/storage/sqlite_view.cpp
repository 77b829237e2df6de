// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/sqlite_view.hpp>

namespace patina::storage {

void SqliteCursor::next() {
  PATINA_ASSERT(is_valid_, "next() needs a cursor that stands on a row");
  if (way_ == SqliteReader::up) return leave_key();
  start(SqliteReader::up, std::string(key_) + '\0');  // the smallest key after key_
}

void SqliteCursor::previous() {
  PATINA_ASSERT(is_valid_, "previous() needs a cursor that stands on a row");
  if (way_ != SqliteReader::up) return leave_key();
  start(SqliteReader::down, std::string(key_));
}

std::string_view SqliteCursor::key() const {
  PATINA_ASSERT(is_valid_, "key() needs a cursor that stands on a row");
  return key_;
}

std::string_view SqliteCursor::value() const {
  PATINA_ASSERT(is_valid_, "value() needs a cursor that stands on a row");
  if (family_ != Family::data) return column_bytes(statement_.get(), 1);
  // The row exists, so get() finds nothing only after an error, which the View reports.
  if (!long_value_) long_value_ = reader_.get(family_, key_).value_or("");
  return *long_value_;
}

void SqliteCursor::start(SqliteReader::Way way, std::string from) {
  if (way == way_ && statement_ != nullptr) {
    sqlite3_reset(statement_.get());
  } else {
    reader_.give_back(std::move(statement_), family_, way_);
    way_ = way;
    statement_ = reader_.take(family_, way);
  }
  from_ = std::move(from);
  if (statement_ == nullptr) return void(is_valid_ = false);  // the reader has failed
  if (way != SqliteReader::last) bind_bytes(statement_.get(), 1, from_);
  step();
}

void SqliteCursor::leave_key() {
  if (!reader_.has_two_tables(family_)) return step();
  const std::string left(key_);
  step();
  if (is_valid_ && key_ == left) step();
}

void SqliteCursor::step() {
  long_value_.reset();
  is_valid_ = reader_.connection().step(statement_.get(), "read");
  if (is_valid_) key_ = column_bytes(statement_.get(), 0);
}

SqliteView::SqliteView(SqliteReaders::Taken reader) : reader_(std::move(reader)) {
  reader_->begin();
}

std::optional<std::string> SqliteView::get(Family family, std::string_view key) const {
  return reader_->get(family, key);
}

std::unique_ptr<Cursor> SqliteView::cursor(Family family) const {
  return std::make_unique<SqliteCursor>(*reader_, family);
}

}  // namespace patina::storage
