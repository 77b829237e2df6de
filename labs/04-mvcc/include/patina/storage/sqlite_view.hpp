// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SqliteView and SqliteCursor: the View and the Cursor of a SqliteEngine, over a reader that is
// theirs for a while.
//
// A cursor steps through one SELECT as long as it goes one way. When it turns, another SELECT
// begins after the key that it stands on. Thread rule: one thread.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/storage/sqlite_reader.hpp>

#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace patina::storage {

class SqliteCursor final : public Cursor {
 public:
  SqliteCursor(SqliteReader& reader, Family family) : reader_(reader), family_(family) {}
  ~SqliteCursor() override { reader_.give_back(std::move(statement_), family_, way_); }
  SqliteCursor(const SqliteCursor&) = delete;
  SqliteCursor& operator=(const SqliteCursor&) = delete;

  void seek(std::string_view key) override { start(SqliteReader::up, std::string(key)); }
  void seek_before(std::string_view key) override { start(SqliteReader::down, std::string(key)); }
  void seek_last() override { start(SqliteReader::last, {}); }

  void next() override;
  void previous() override;

  bool is_valid() const override { return is_valid_; }
  std::string_view key() const override;
  std::string_view value() const override;

 private:
  void start(SqliteReader::Way way, std::string from);
  void step();
  void leave_key();

  SqliteReader& reader_;
  const Family family_;
  SqliteReader::Way way_ = SqliteReader::up;
  SqliteReader::Statement statement_;
  std::string from_;  // bound to the statement
  std::string_view key_;
  mutable std::optional<std::string> long_value_;  // of the family `data`, once it is read
  bool is_valid_ = false;
};

class SqliteView final : public View {
 public:
  explicit SqliteView(SqliteReaders::Taken reader);
  ~SqliteView() override { reader_->end(); }
  SqliteView(const SqliteView&) = delete;
  SqliteView& operator=(const SqliteView&) = delete;

  std::optional<std::string> get(Family family, std::string_view key) const override;
  std::unique_ptr<Cursor> cursor(Family family) const override;
  std::optional<EngineError> failure() const override { return reader_->connection().failure(); }

 private:
  const SqliteReaders::Taken reader_;
};

}  // namespace patina::storage
