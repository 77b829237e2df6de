// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/sqlite_engine.hpp>

#include <patina/storage/sqlite_upgrade.hpp>
#include <patina/storage/wal_audit.hpp>

namespace patina::storage {

namespace {
using OpenedEngine = Result<std::unique_ptr<SqliteEngine>, EngineError>;
}  // namespace

OpenedEngine SqliteEngine::open(const std::string& path, const SqliteOptions& options) {
  std::unique_ptr<SqliteEngine> engine(new SqliteEngine(path, options));
  if (!engine->start()) return unexpected(*engine->writer_.failure());
  const auto reader = engine->readers_.take();  // open a reader now, to report its errors early
  if (reader->connection().failure()) return unexpected(*reader->connection().failure());
  return engine;
}

std::unique_ptr<View> SqliteEngine::view() const {
  return std::make_unique<SqliteView>(readers_.take());
}

Result<void, EngineError> SqliteEngine::write(const Batch& batch, const Notes& notes) {
  return write(batch, notes, {});
}

Result<void, EngineError> SqliteEngine::write(const Batch& batch, const Notes& notes,
                                              const std::vector<Ingest>& ingests) {
  if (!std::exchange(is_wal_trimmed_, true)) trim_wal(writer_);
  // A single statement is atomic by itself, so it needs no BEGIN and COMMIT.
  const bool has_many = batch.changes().size() + notes.size() > 1 || !ingests.empty() || young_;
  if (has_many) writer_.finish(begin_.get(), writing);
  make(batch);
  make(notes, ingests);
  if (has_many) writer_.finish(commit_.get(), writing);
  return outcome();
}

Result<void, EngineError> SqliteEngine::write_layer(const Layer& layer, const Notes& notes,
                                                    const std::vector<Ingest>& ingests) {
  if (!std::exchange(is_wal_trimmed_, true)) trim_wal(writer_);
  add_young_table_if_due();
  writer_.finish(begin_.get(), writing);
  if (young_) young_->make_room(layer.rows(Family::write).size());
  for (const Family family : families) {
    for (const auto& [key, versions] : layer.rows(family)) {
      const Layer::Value& value = versions.front().value;
      if (young_ && family == Family::write && value)
        young_->put(key, *value);
      else
        make(family, key, value);
    }
  }
  make(notes, ingests);
  writer_.finish(commit_.get(), writing);
  return outcome();
}

Result<Notes, EngineError> SqliteEngine::notes(std::string_view prefix) const {
  const auto reader = readers_.take();
  Notes found = reader->notes(prefix);
  if (reader->connection().failure()) return unexpected(*reader->connection().failure());
  return found;
}

Result<std::string, EngineError> SqliteEngine::note(std::string_view name) const {
  return notes(name).transform([&](const Notes& found) {
    const auto note = found.find(name);
    return note == found.end() ? std::string() : note->second;
  });
}

Result<void, EngineError> SqliteEngine::sync() {
  sqlite3_file* log = nullptr;
  if (writer_.failure()) return outcome();
  sqlite3_file_control(writer_.get(), "main", SQLITE_FCNTL_JOURNAL_POINTER, &log);
  if (log != nullptr && log->pMethods != nullptr)
    writer_.is_ok(log->pMethods->xSync(log, SQLITE_SYNC_NORMAL), "sync");
  return outcome();
}

Result<void, EngineError> SqliteEngine::checkpoint() {
  if (writer_.failure()) return outcome();
  const int code =
      sqlite3_wal_checkpoint_v2(writer_.get(), "main", SQLITE_CHECKPOINT_PASSIVE, nullptr, nullptr);
  if (code != SQLITE_BUSY) writer_.is_ok(code, writing);
  return outcome();
}

SqliteEngine::SqliteEngine(const std::string& path, const SqliteOptions& options)
    : path_(path),
      options_(options),
      writer_(path, options.vfs),
      readers_(path, options.vfs, options.cache_kib) {}

bool SqliteEngine::start() {
  const std::string refusal = options_.vfs == nullptr ? claim_.take(path_) : "";
  if (!refusal.empty()) return writer_.fail("open", refusal), false;
  // journal_size_limit shrinks the WAL to 16 MiB after a large transaction. secure_delete is turned
  // off, because some builds of SQLite would otherwise overwrite every freed page with zeros.
  return open_and_upgrade(writer_, options_.cache_kib) &&
         prepare_file(writer_, options_.is_synced) &&
         writer_.run("PRAGMA journal_size_limit=16777216; PRAGMA secure_delete=OFF", "open") &&
         writer_.run("PRAGMA wal_autocheckpoint=" + std::to_string(options_.checkpoint_pages),
                     "open") &&
         prepare();
}

bool SqliteEngine::prepare() {
  begin_ = writer_.prepare("BEGIN IMMEDIATE");
  commit_ = writer_.prepare("COMMIT");
  for (const Family family : families) {
    puts_[index(family)] = writer_.prepare("REPLACE INTO " + table_of(family) + " VALUES(?1, ?2)");
    erases_[index(family)] = writer_.prepare("DELETE FROM " + table_of(family) + " WHERE k = ?1");
  }
  put_note_ = writer_.prepare("REPLACE INTO meta VALUES(?1, ?2)");
  erase_note_ = writer_.prepare("DELETE FROM meta WHERE name = ?1");
  if (has_young_table(writer_)) young_.emplace(writer_);
  return !writer_.failure();
}

void SqliteEngine::add_young_table_if_due() {
  if (young_) return;
  const std::string pages = read_value(writer_, "PRAGMA page_count");
  if (pages.empty() || std::stoll(pages) < options_.young_table_from_pages) return;
  if (add_young_table(writer_)) young_.emplace(writer_);
  if (writer_.failure()) young_.reset();
}

void SqliteEngine::make(Family family, std::string_view key,
                        const std::optional<std::string>& value) {
  if (young_ && family == Family::write) young_->erase(key);
  const auto& statements = value ? puts_ : erases_;
  sqlite3_stmt* const statement = statements[index(family)].get();
  bind_bytes(statement, 1, key);
  if (value) bind_bytes(statement, 2, *value);
  writer_.finish(statement, writing);
}

void SqliteEngine::make(const Batch& batch) {
  for (const Change& change : batch.changes()) make(change.family, change.key, change.value);
}

void SqliteEngine::make(const Notes& notes, const std::vector<Ingest>& ingests) {
  for (const Ingest& ingest : ingests) {
    erase_range(ingest);
    if (ingest.next_page) write_pages(ingest);
  }
  for (const auto& [name, value] : notes) keep(name, value);
}

void SqliteEngine::erase_range(const Ingest& ingest) {
  const std::string range = ingest.end ? " WHERE k >= ?1 AND k < ?2" : " WHERE k >= ?1";
  std::vector<std::string> tables;
  for (const Family family : families) tables.push_back(table_of(family));
  if (young_) tables.emplace_back("cf_young");
  for (const std::string& table : tables) {
    const Statement statement = writer_.prepare(("DELETE FROM " + table).append(range));
    if (statement == nullptr) return;
    bind_bytes(statement.get(), 1, ingest.begin);
    if (ingest.end) bind_bytes(statement.get(), 2, *ingest.end);
    writer_.finish(statement.get(), writing);
  }
}

void SqliteEngine::write_pages(const Ingest& ingest) {
  while (!writer_.failure()) {
    const Result<std::optional<Batch>, EngineError> page = ingest.next_page();
    if (!page) {
      writer_.run("ROLLBACK", writing);
      return writer_.fail(page.error());
    }
    if (!page->has_value()) return;
    make(**page);
  }
}

void SqliteEngine::keep(const std::string& name, const std::string& value) {
  PATINA_ASSERT(name != "format", "the note \"format\" is the engine's own");
  sqlite3_stmt* const statement = (value.empty() ? erase_note_ : put_note_).get();
  sqlite3_bind_text(statement, 1, name.c_str(), static_cast<int>(name.size()), SQLITE_STATIC);
  if (!value.empty()) bind_bytes(statement, 2, value);
  writer_.finish(statement, writing);
}

Result<void, EngineError> SqliteEngine::outcome() {
  const std::optional<EngineError>& failure = writer_.failure();
  if (!failure) return {};
  readers_.refuse(*failure);
  return unexpected(*failure);
}

}  // namespace patina::storage
