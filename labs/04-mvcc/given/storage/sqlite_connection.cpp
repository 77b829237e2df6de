// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/sqlite_connection.hpp>

#include <system_error>

namespace patina::storage {

bool SqliteConnection::open(int cache_kib) {
  // NOMUTEX: SQLite need not lock, because the owner uses the connection on one thread at a time.
  constexpr int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX;
  if (!is_ok(checksums_.open(path_, flags, vfs_name(), &database_), "open")) return false;
  // Wait for up to 5 s if another program has briefly locked the file. With a simulated VFS there
  // is no point in waiting, because simulated time would not advance.
  if (vfs_ == nullptr) sqlite3_busy_timeout(database_, 5000);
  return run("PRAGMA cache_size=-" + std::to_string(cache_kib), "open");
}

void SqliteConnection::close() {
  // Closing the last connection normally checkpoints and deletes the WAL. Prevent that for a
  // damaged file, because the WAL is evidence of the damage.
  if (database_ != nullptr && failure_ && failure_->is_damaged)
    sqlite3_db_config(database_, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
  sqlite3_close(std::exchange(database_, nullptr));
  checksums_ = ChecksumVfs();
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
  if (checksums_.has_mismatch() && !checksums_.is_tolerant()) [[unlikely]] {
    if (!failure_) fail_as_damaged(what, "a page's checksum does not match");
    return false;
  }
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

void SqliteConnection::fail_as_damaged(const std::string& what, const std::string& evidence) {
  fail(what, "the file is damaged (" + evidence + "); restore it from a copy");
  failure_->is_damaged = true;
}

std::string SqliteConnection::reason_of(int code) const {
  switch (code & 255) {  // the primary result code, without the extended code's details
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
      // If the code comes from a direct call of the VFS, the connection has no message for it.
      const bool is_own = (sqlite3_errcode(database_) & 255) == (code & 255);
      const bool is_system = (code & 255) == SQLITE_IOERR || (code & 255) == SQLITE_CANTOPEN;
      // SQLite saves errno for only some failures. For others, such as a failed COMMIT, use the
      // current errno.
      const int kept = sqlite3_system_errno(database_);
      const int cause = !is_system || vfs_ != nullptr ? 0 : kept != 0 ? kept : errno;
      return std::string(is_own ? sqlite3_errmsg(database_) : sqlite3_errstr(code)) + " (code " +
             std::to_string(code) + ")" +
             (cause == 0 ? "" : ": " + std::generic_category().message(cause));
  }
}

}  // namespace patina::storage
