// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/sqlite_connection.hpp>

namespace patina::storage {

bool SqliteConnection::open(int cache_kib) {
  // NOMUTEX: the thread rule is kept by whoever holds the connection.
  constexpr int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX;
  const char* const files = vfs_ != nullptr ? vfs_->name() : "unix";
  if (!is_ok(sqlite3_open_v2(path_.c_str(), &database_, flags, files), "open")) return false;
  // Another program may look into the file and lock it for a moment. Simulated time stands still.
  if (vfs_ == nullptr) sqlite3_busy_timeout(database_, 5000);
  return run("PRAGMA cache_size=-" + std::to_string(cache_kib), "open");
}

bool SqliteConnection::run(const std::string& sql, const char* what) {
  return !failure_ && is_ok(sqlite3_exec(database_, sql.c_str(), nullptr, nullptr, nullptr), what);
}

SqliteConnection::Statement SqliteConnection::prepare(const std::string& sql) {
  sqlite3_stmt* statement = nullptr;
  if (failure_) return nullptr;
  const int code = sqlite3_prepare_v3(database_, sql.c_str(), -1, SQLITE_PREPARE_PERSISTENT,
                                      &statement, nullptr);
  return is_ok(code, "read"), Statement(statement);
}

bool SqliteConnection::step(sqlite3_stmt* statement, const char* what) {
  if (failure_) return false;
  const int code = sqlite3_step(statement);
  return is_ok(code, what) && code == SQLITE_ROW;
}

bool SqliteConnection::finish(sqlite3_stmt* statement, const char* what) {
  step(statement, what);
  sqlite3_reset(statement);
  return !failure_;
}

bool SqliteConnection::is_ok(int code, const char* what) {
  if (vfs_ != nullptr) vfs_->throw_on();
  if (code == SQLITE_ROW || code == SQLITE_DONE || code == SQLITE_OK) [[likely]]
    return true;
  if (failure_) return false;
  fail(what, reason_of(code), (code & 255) == SQLITE_FULL);
  failure_->is_damaged = (code & 255) == SQLITE_CORRUPT || (code & 255) == SQLITE_NOTADB;
  return false;
}

void SqliteConnection::fail(const std::string& what, const std::string& reason, bool is_full) {
  fail({"Cannot " + what + " " + path_ + ": " + reason, is_full});
}

std::string SqliteConnection::reason_of(int code) const {
  switch (code & 255) {  // the rest says more than a user needs
    case SQLITE_FULL:
      return "the disk is full";
    case SQLITE_NOTADB:
      return "the file is not a database";
    case SQLITE_CORRUPT:
      return "the file is damaged; restore it from a copy";
    case SQLITE_BUSY:
      return "another program has locked it; close that program first";
    case SQLITE_READONLY:
      return "the file may only be read; check its permissions";
    default:
      return std::string(sqlite3_errmsg(database_)) + " (code " + std::to_string(code) + ")";
  }
}

}  // namespace patina::storage
