// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SqliteFile: an open file as SQLite wants it (sqlite3_io_methods), over a File of ours.
// SqliteDisk: what the open files of one SqliteVfs have in common.
//
// Interface:
//   disk.attempt(failure, act)   act(), and `failure` if it throws: SQLite is C, and must return
//   disk.throw_on()              throws what was caught; called when SQLite has returned
//   disk.sync_names()            makes new names durable, if there are any
//
// Invariants: after the first exception no file is touched again. The first sync after a file was
// made syncs its directory too: without that a crash takes the name, and the rows with it.
// Thread rule: one thread.
#pragma once

#include <patina/storage/file.hpp>
#include <patina/storage/sqlite_locks.hpp>

#include <cstring>
#include <exception>
#include <memory>
#include <string>
#include <utility>

#include <sqlite3.h>

namespace patina::storage {

// What SQLite calls an error; `failure` says which call it was.
int sqlite_code(Errno error, int failure);

class SqliteDisk {
 public:
  explicit SqliteDisk(Directory& opened) : directory(opened) {}

  template <class Act>
  int attempt(int failure, Act&& act) noexcept {
    if (is_dead_) return failure;
    try {
      return act();
    } catch (...) {
      is_dead_ = true;
      thrown_ = std::current_exception();
      return failure;
    }
  }
  void throw_on();

  int sync_names();

  Directory& directory;
  bool has_new_names = false;

 private:
  bool is_dead_ = false;
  std::exception_ptr thrown_;
};

class SqliteFile final : public sqlite3_file {
 public:
  // `removed` is the file's name, if it goes when it is closed.
  SqliteFile(SqliteDisk& disk, SqliteLocks& locks, std::unique_ptr<File> file, std::string removed);
  ~SqliteFile() { locks_.release(held_); }
  SqliteFile(const SqliteFile&) = delete;
  SqliteFile& operator=(const SqliteFile&) = delete;

 private:
  // SQLite zeroes what a short read leaves, if we do not: it asks for that.
  int read(void* to, int size, sqlite3_int64 offset);
  int write(const void* from, int size, sqlite3_int64 offset);
  int truncate(sqlite3_int64 size);
  int sync(int);
  int size(sqlite3_int64* size);
  int close();

  static SqliteFile& of(sqlite3_file* file) { return static_cast<SqliteFile&>(*file); }

  // The functions that SQLite calls. `act` is one of those above.
  template <auto act, int failure, class... Arguments>
  static int call(sqlite3_file* file, Arguments... arguments) {
    SqliteFile& self = of(file);
    return self.disk_.attempt(failure, [&] { return (self.*act)(arguments...); });
  }
  static int finish(sqlite3_file* file);
  static int lock(sqlite3_file* file, int level);
  static int unlock(sqlite3_file* file, int level);
  static int is_reserved(sqlite3_file* file, int* is);
  static int control(sqlite3_file*, int, void*) { return SQLITE_NOTFOUND; }
  static int sector_size(sqlite3_file*) { return 512; }
  // The contract of file.hpp: a crash changes no byte beside those that were written.
  static int characteristics(sqlite3_file*) { return SQLITE_IOCAP_POWERSAFE_OVERWRITE; }
  static int map_index(sqlite3_file* file, int nth, int bytes, int extends, void volatile** piece);
  static int lock_index(sqlite3_file* file, int first, int count, int flags);
  static void fence(sqlite3_file*) {}  // one thread needs none
  static int leave_index(sqlite3_file* file, int);

  static const sqlite3_io_methods methods;

  SqliteDisk& disk_;
  SqliteLocks& locks_;
  std::unique_ptr<File> file_;
  const std::string removed_;
  SqliteLocks::Held held_;
  std::string buffer_;
};

}  // namespace patina::storage
