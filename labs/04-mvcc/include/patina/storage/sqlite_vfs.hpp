// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SqliteVfs: SQLite on a Directory of ours, so that it runs on disks that lose and tear what was
// not synced, in a simulator or on a trial disk.
//
// Interface:
//   SqliteVfs vfs(directory, {.seed = 7})   SQLite's default file system while it lives
//   sqlite3_open_v2("db", ..., vfs.name())  by name, where there are several
//   vfs.throw_on()                          after each call of SQLite's: see below
//   vfs.replace(from, to)                   a durable rename, which SQLite's own interface lacks
//
// Contract:
//   - Equal seeds, clocks and calls write equal bytes. SQLite keeps one generator of random numbers
//     for the whole process and seeds it from its default VFS, so a new SqliteVfs makes itself the
//     default and has the generator seeded anew. Time is the caller's; nothing sleeps.
//   - A file call may throw: that is how a simulated process crashes. No exception can pass through
//     SQLite, which is C. It is caught here, SQLite hears of an input/output error, and throw_on()
//     throws the exception on. Ask after every call: SQLite passes over some errors, those of a
//     checkpoint after a commit for example.
//   - Locks and the index of the write-ahead log are memory of this object. One object stands for
//     one process; it outlives the connections that use it.
// It rests on sqlite3.h (OS Interface Object, OS Interface File Virtual Methods Object) and on
// sqlite.org/vfs.html and sqlite.org/wal.html.
// Thread rule: one thread, as the Directory.
#pragma once

#include <patina/base/random.hpp>
#include <patina/storage/sqlite_file.hpp>

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <new>
#include <string>

namespace patina::storage {

struct SqliteVfsOptions {
  std::uint64_t seed = 1;
  std::function<std::int64_t()> unix_milliseconds;  // without one it is always 1970
};

class SqliteVfs {
 public:
  explicit SqliteVfs(Directory& directory, SqliteVfsOptions options = {});
  ~SqliteVfs();
  SqliteVfs(const SqliteVfs&) = delete;
  SqliteVfs& operator=(const SqliteVfs&) = delete;

  const char* name() const { return name_.c_str(); }
  void throw_on() { disk_.throw_on(); }
  // Earlier changes of names are durable before it. Returns a code of SQLite's.
  int replace(const std::string& from, const std::string& to);

 private:
  static SqliteVfs& of(sqlite3_vfs* vfs) { return *static_cast<SqliteVfs*>(vfs->pAppData); }

  // Draws at once, so that the seed is taken from here and from nobody who comes later.
  static void seed_sqlite();

  static int open(sqlite3_vfs* vfs, const char* name, sqlite3_file* place, int flags, int* given);
  int open_file(const std::string& name, sqlite3_file* place, int flags);
  std::string name_temporary() { return "temporary-" + std::to_string(++temporary_files_); }

  static int remove(sqlite3_vfs* vfs, const char* name, int is_synced);

  // An empty file counts as none, as in SQLite's own VFS for Unix: an empty journal says nothing.
  static int look(sqlite3_vfs* vfs, const char* name, int, int* is_there);

  static int name_in_full(sqlite3_vfs*, const char* name, int size, char* to);
  static int draw(sqlite3_vfs* vfs, int size, char* to);
  static int read_clock(sqlite3_vfs* vfs, sqlite3_int64* time);

  inline static std::atomic<unsigned> made_ = 0;

  const std::string name_ = "patina-" + std::to_string(++made_);
  SqliteDisk disk_;
  const SqliteVfsOptions options_;
  base::Random random_;
  std::map<std::string, SqliteLocks> locks_;  // by the name of the file
  int temporary_files_ = 0;
  sqlite3_vfs vfs_{};
};

}  // namespace patina::storage
