// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/sqlite_reader.hpp>

namespace patina::storage {

bool SqliteReader::open(int cache_kib) {
  connection_.checksums().enforce();
  if (!connection_.open(cache_kib)) return false;
  pin_ = connection_.prepare("SELECT 1 FROM sqlite_master");  // reads only page 1
  for (const Family family : families)
    gets_[index(family)] =
        connection_.prepare("SELECT v FROM " + table_of(family) + " WHERE k = ?1");
  return !connection_.failure();
}

// Starts a read transaction, and checks whether the writer has added the table cf_young. SQLite
// recompiles a prepared statement after a schema change, so the check is needed only if SQLite has
// recompiled the statement pin_.
void SqliteReader::begin() {
  if (!connection_.step(pin_.get(), "read") || has_young_) return;
  const int schemas = sqlite3_stmt_status(pin_.get(), SQLITE_STMTSTATUS_REPREPARE, 0);
  if (std::exchange(schemas_seen_, schemas) == schemas || !has_young_table(connection_)) return;
  has_young_ = true;
  idle_[index(Family::write)] = {};
  gets_[index(Family::write)] = connection_.prepare(
      "SELECT v, 0 FROM cf_young WHERE k = ?1 UNION ALL "
      "SELECT v, 1 FROM cf_write WHERE k = ?1 ORDER BY 2");
}

std::optional<std::string> SqliteReader::get(Family family, std::string_view key) {
  if (connection_.failure()) return std::nullopt;
  sqlite3_stmt* const statement = gets_[index(family)].get();
  std::optional<std::string> value;
  bind_bytes(statement, 1, key);
  if (connection_.step(statement, "read")) value = column_bytes(statement, 0);
  sqlite3_reset(statement);
  return value;
}

Notes SqliteReader::notes(std::string_view prefix) {
  if (notes_ == nullptr)
    notes_ = connection_.prepare("SELECT name, value FROM meta WHERE name != 'format'");
  Notes found;
  while (connection_.step(notes_.get(), "read")) {
    const std::string_view name = column_bytes(notes_.get(), 0);
    if (name.starts_with(prefix)) found.emplace(name, column_bytes(notes_.get(), 1));
  }
  sqlite3_reset(notes_.get());
  return found;
}

SqliteReader::Statement SqliteReader::take(Family family, Way way) {
  std::vector<Statement>& idle = idle_[index(family)][way];
  if (idle.empty()) return prepare(family, way);
  Statement statement = std::move(idle.back());
  idle.pop_back();
  return statement;
}

void SqliteReader::give_back(Statement statement, Family family, Way way) {
  if (statement == nullptr) return;
  sqlite3_reset(statement.get());
  idle_[index(family)][way].push_back(std::move(statement));
}

SqliteReader::Statement SqliteReader::prepare(Family family, Way way) {
  const std::string range = way == up ? " WHERE k >= ?1" : way == down ? " WHERE k < ?1" : "";
  const std::string order = way == up ? " ORDER BY k" : " ORDER BY k DESC";
  if (has_two_tables(family))  // SQLite merges the two ordered tables, without a sort
    return connection_.prepare("SELECT k, v, 0 FROM cf_young" + range +
                               " UNION ALL SELECT k, v, 1 FROM cf_write" + range + order + ", 3");
  // The family `data` has the long values. Select only its keys, which are in the index, so that a
  // value is read from disk only when the caller asks for it.
  const char* const select = family == Family::data ? "SELECT k FROM " : "SELECT k, v FROM ";
  return connection_.prepare(select + table_of(family) + range + order);
}

void SqliteReaders::GiveBack::operator()(SqliteReader* reader) const {
  std::unique_ptr<SqliteReader> back(reader);
  constexpr std::size_t idle_max = 4;  // each idle reader keeps its page cache
  if (!back->connection().failure() && readers->idle_.size() < idle_max)
    readers->idle_.push_back(std::move(back));
}

SqliteReaders::Taken SqliteReaders::take() {
  const EngineError* const refusal = refusal_.load(std::memory_order_acquire);
  if (refusal == nullptr && !idle_.empty()) {
    Taken reader(idle_.back().release(), {this});
    idle_.pop_back();
    return reader;
  }
  Taken reader(new SqliteReader(path_, vfs_), {this});
  if (refusal != nullptr)
    reader->connection().fail(*refusal);
  else
    reader->open(cache_kib_);
  return reader;
}

}  // namespace patina::storage
