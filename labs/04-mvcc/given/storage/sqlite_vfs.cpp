// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/sqlite_vfs.hpp>

namespace patina::storage {

SqliteVfs::SqliteVfs(Directory& directory, SqliteVfsOptions options)
    : disk_(directory), options_(std::move(options)), random_(options_.seed) {
  vfs_.iVersion = 2;
  vfs_.szOsFile = sizeof(SqliteFile);
  vfs_.mxPathname = 512;
  vfs_.zName = name_.c_str();
  vfs_.pAppData = this;
  vfs_.xOpen = open;
  vfs_.xDelete = remove;
  vfs_.xAccess = look;
  vfs_.xFullPathname = name_in_full;
  vfs_.xRandomness = draw;
  vfs_.xSleep = [](sqlite3_vfs*, int microseconds) { return microseconds; };
  vfs_.xCurrentTimeInt64 = read_clock;
  sqlite3_vfs_register(&vfs_, 1);
  seed_sqlite();
}

SqliteVfs::~SqliteVfs() {
  sqlite3_vfs_unregister(&vfs_);
  sqlite3_randomness(0, nullptr);  // SQLite reseeds itself from the new default VFS
}

int SqliteVfs::replace(const std::string& from, const std::string& to) {
  return disk_.attempt(SQLITE_IOERR, [&] {
    Errno error = disk_.directory.sync();
    if (error == Errno::none) error = disk_.directory.rename(from, to);
    if (error == Errno::none) error = disk_.directory.sync();
    return sqlite_code(error, SQLITE_IOERR);
  });
}

void SqliteVfs::seed_sqlite() {
  char drawn = 0;
  sqlite3_randomness(0, nullptr);
  sqlite3_randomness(1, &drawn);
}

int SqliteVfs::open(sqlite3_vfs* vfs, const char* name, sqlite3_file* place, int flags,
                    int* given) {
  SqliteVfs& self = of(vfs);
  place->pMethods = nullptr;  // tells SQLite not to call xClose if the open fails
  return self.disk_.attempt(SQLITE_CANTOPEN, [&] {
    const std::string file = name != nullptr ? name : self.name_temporary();
    if (given != nullptr) *given = flags;
    return self.open_file(file, place, flags);
  });
}

int SqliteVfs::open_file(const std::string& name, sqlite3_file* place, int flags) {
  std::unique_ptr<File> file;
  Errno error = disk_.directory.open(name, false, file);
  if (error == Errno::not_found && (flags & SQLITE_OPEN_CREATE) != 0) {
    error = disk_.directory.open(name, true, file);
    disk_.has_new_names = true;
  }
  if (error != Errno::none) return sqlite_code(error, SQLITE_CANTOPEN);
  const bool is_temporary = (flags & SQLITE_OPEN_DELETEONCLOSE) != 0;
  new (place) SqliteFile(disk_, locks_[name], std::move(file), is_temporary ? name : "");
  return SQLITE_OK;
}

int SqliteVfs::remove(sqlite3_vfs* vfs, const char* name, int is_synced) {
  SqliteDisk& disk = of(vfs).disk_;
  return disk.attempt(SQLITE_IOERR_DELETE, [&] {
    const Errno error = disk.directory.remove(name);
    if (error == Errno::not_found) return SQLITE_IOERR_DELETE_NOENT;
    if (error != Errno::none) return sqlite_code(error, SQLITE_IOERR_DELETE);
    if (is_synced != 0) disk.has_new_names = true;
    return is_synced != 0 ? disk.sync_names() : SQLITE_OK;
  });
}

int SqliteVfs::look(sqlite3_vfs* vfs, const char* name, int, int* is_there) {
  SqliteDisk& disk = of(vfs).disk_;
  return disk.attempt(SQLITE_IOERR_ACCESS, [&] {
    std::unique_ptr<File> file;
    const Errno error = disk.directory.open(name, false, file);
    *is_there = error == Errno::none && file->size() > 0;
    return error == Errno::not_found ? SQLITE_OK : sqlite_code(error, SQLITE_IOERR_ACCESS);
  });
}

int SqliteVfs::name_in_full(sqlite3_vfs*, const char* name, int size, char* to) {
  if (std::strlen(name) >= static_cast<std::size_t>(size)) return SQLITE_CANTOPEN;
  std::strcpy(to, name);
  return SQLITE_OK;
}

int SqliteVfs::draw(sqlite3_vfs* vfs, int size, char* to) {
  for (int at = 0; at < size; ++at) to[at] = static_cast<char>(of(vfs).random_.next() >> 56);
  return size;
}

int SqliteVfs::read_clock(sqlite3_vfs* vfs, sqlite3_int64* time) {
  constexpr sqlite3_int64 julian_day_of_1970 = 210'866'760'000'000;  // in milliseconds
  const auto& clock = of(vfs).options_.unix_milliseconds;
  *time = julian_day_of_1970 + (clock ? clock() : 0);
  return SQLITE_OK;
}

}  // namespace patina::storage
