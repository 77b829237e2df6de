// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SqliteConnection: one connection of SQLite's, and the first thing that went wrong on it.
//
// Interface:
//   SqliteConnection(path, vfs)          without a vfs, the file is the machine's
//   connection.open(cache_kib)           makes the file if it is not there
//   connection.run(sql, what)            statements whose rows nobody wants
//   connection.prepare(sql)              a Statement, to keep
//   connection.step(statement, what)     is there a row? Otherwise it is done, or failed
//   connection.finish(statement, what)   runs one without rows to its end, and resets it
//   connection.failure()                 why no more can be done, as a sentence
//   connection.checksums()               its pages pass through this shim (checksum_vfs.hpp)
//   connection.close()                   it may then be opened again
// `what` is what the caller was about, for that sentence: "read", "write to".
//
// Invariants: after a failure nothing more is asked of SQLite. What a simulated disk threw within a
// call leaves this class as the same exception (sqlite_vfs.hpp).
// Thread rule: one thread at a time.
#pragma once

#include <patina/storage/checksum_vfs.hpp>
#include <patina/storage/engine.hpp>
#include <patina/storage/sqlite_vfs.hpp>

#include <cstring>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include <sqlite3.h>

namespace patina::storage {

class SqliteConnection {
 public:
  struct Finalize {
    void operator()(sqlite3_stmt* statement) const { sqlite3_finalize(statement); }
  };
  using Statement = std::unique_ptr<sqlite3_stmt, Finalize>;

  SqliteConnection(std::string path, SqliteVfs* vfs) : path_(std::move(path)), vfs_(vfs) {}
  ~SqliteConnection() { close(); }  // REQUIRES: its statements are gone
  SqliteConnection(const SqliteConnection&) = delete;
  SqliteConnection& operator=(const SqliteConnection&) = delete;

  bool open(int cache_kib);
  void close();  // REQUIRES: its statements are gone

  bool run(const std::string& sql, const char* what);

  Statement prepare(const std::string& sql);

  bool step(sqlite3_stmt* statement, const char* what);
  bool finish(sqlite3_stmt* statement, const char* what);

  // Returns whether `code` is good news. Throws what the disk threw, whatever the code.
  bool is_ok(int code, const char* what);
  void fail(const std::string& what, const std::string& reason, bool is_full = false);
  void fail(EngineError error) { failure_ = std::move(error); }
  void fail_as_damaged(const std::string& what, const std::string& evidence);

  sqlite3* get() const { return database_; }
  const std::optional<EngineError>& failure() const { return failure_; }
  ChecksumVfs& checksums() { return checksums_; }
  SqliteVfs* vfs() const { return vfs_; }
  const char* vfs_name() const { return vfs_ != nullptr ? vfs_->name() : "unix"; }

 private:
  std::string reason_of(int code) const;

  const std::string path_;
  SqliteVfs* const vfs_;
  ChecksumVfs checksums_;
  sqlite3* database_ = nullptr;
  std::optional<EngineError> failure_;
};

// Binds bytes that outlive the statement's run. A null pointer would bind NULL and not no bytes.
inline void bind_bytes(sqlite3_stmt* statement, int place, std::string_view bytes) {
  const char* const data = bytes.empty() ? "" : bytes.data();
  sqlite3_bind_blob64(statement, place, data, bytes.size(), SQLITE_STATIC);
}
// Valid until the statement moves.
inline std::string_view column_bytes(sqlite3_stmt* statement, int column) {
  const void* const data = sqlite3_column_blob(statement, column);
  return {static_cast<const char*>(data),
          static_cast<std::size_t>(sqlite3_column_bytes(statement, column))};
}

}  // namespace patina::storage
