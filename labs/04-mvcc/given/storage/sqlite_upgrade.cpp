// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/sqlite_upgrade.hpp>

#include <patina/storage/posix.hpp>
#include <patina/storage/sqlite_format.hpp>
#include <patina/storage/wal_audit.hpp>

#include <cstdio>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace patina::storage {

namespace {

constexpr const char* upgrading = "upgrade";

int sync_folder_of(const std::string& full_path) {
  const std::string folder = full_path.substr(0, full_path.rfind('/') + 1);
  const detail::Descriptor opened(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  return opened.get() >= 0 && ::fsync(opened.get()) == 0 ? SQLITE_OK : SQLITE_IOERR_DIR_FSYNC;
}

// Renames `from` to `to` durably. The sync before the rename ensures that a crash cannot bring back
// the old file's deleted WAL or journal next to the new file.
int replace_file(SqliteVfs* vfs, const std::string& from, const std::string& to) {
  if (vfs != nullptr) return vfs->replace(from, to);
  if (const int code = sync_folder_of(to); code != SQLITE_OK) return code;
  if (std::rename(from.c_str(), to.c_str()) != 0)
    return errno == ENOSPC ? SQLITE_FULL : SQLITE_IOERR;
  return sync_folder_of(to);
}

bool remove_copy(SqliteConnection& source, const std::string& path) {
  sqlite3_vfs* const files = sqlite3_vfs_find(source.vfs_name());
  for (const char* const suffix : {"-journal", "-wal", "-shm", ""}) {
    const int code = files->xDelete(files, (path + suffix).c_str(), 0);
    if (!source.is_ok(code == SQLITE_IOERR_DELETE_NOENT ? SQLITE_OK : code, upgrading))
      return false;
  }
  return true;
}

void copy_rows(SqliteConnection& source, SqliteConnection& target, const std::string& table,
               const std::string& filter = "") {
  const auto select = source.prepare("SELECT * FROM " + table + filter);
  if (select == nullptr) return;
  const int columns = sqlite3_column_count(select.get());
  std::string places = "?";
  for (int column = 1; column < columns; ++column) places += ",?";
  const auto insert = target.prepare("INSERT INTO " + table + " VALUES(" + places + ")");
  while (!target.failure() && source.step(select.get(), "read")) {
    for (int column = 0; column < columns; ++column)
      sqlite3_bind_value(insert.get(), column + 1, sqlite3_column_value(select.get(), column));
    target.finish(insert.get(), upgrading);
  }
}

void copy_additions(SqliteConnection& source, SqliteConnection& target) {
  const auto added = source.prepare(
      "SELECT sql, type, printf('\"%w\"', name) FROM sqlite_master WHERE name NOT GLOB 'sqlite_*' "
      "AND name NOT IN ('meta', 'cf_default', 'cf_lock', 'cf_write', 'versions', 'locks') "
      "ORDER BY type != 'table'");
  while (source.step(added.get(), "read")) {
    target.run(std::string(column_bytes(added.get(), 0)), upgrading);
    if (column_bytes(added.get(), 1) == "table")
      copy_rows(source, target, std::string(column_bytes(added.get(), 2)));
  }
}

// The copy needs no journal, since nobody reads it before it is whole and synced.
void write_copy(SqliteConnection& source, const std::string& path, const std::string& copy,
                int cache_kib) {
  SqliteConnection target(copy, source.vfs());
  if (target.open(cache_kib) && reserve_stamps(target)) {
    struct stat old {};
    if (source.vfs() == nullptr && ::stat(path.c_str(), &old) == 0)
      ::chmod(copy.c_str(), old.st_mode & 0777);
    target.run("PRAGMA journal_mode=OFF; PRAGMA synchronous=FULL", upgrading);
    make_tables(target);
    target.run("BEGIN", upgrading);
    copy_rows(source, target, "meta", " WHERE name != 'format'");
    for (const Family family : families) copy_rows(source, target, table_of(family));
    copy_additions(source, target);
    if (!source.failure()) target.run("COMMIT", upgrading);
    if (!source.failure()) renew_views(target);  // copy_additions() may have added cf_young
  }
  if (target.failure() && !source.failure()) source.fail(*target.failure());
}

bool rebuild(SqliteConnection& source, int cache_kib) {
  const std::string path = sqlite3_db_filename(source.get(), "main");  // symbolic links resolved
  const std::string copy = path + "-upgrade";
  // Leaving WAL mode moves the WAL into the file, and fails while another program has it open.
  source.run("PRAGMA synchronous=FULL; PRAGMA journal_mode=DELETE; BEGIN EXCLUSIVE", upgrading);
  if (source.failure() || !remove_copy(source, copy)) return false;
  write_copy(source, path, copy, cache_kib);
  if (source.failure()) return remove_copy(source, copy), false;
  return source.is_ok(replace_file(source.vfs(), copy, path), upgrading);
}

// Is this a format of a future version? Such a format has a one-digit number, and may checksum its
// pages in another way.
bool is_later_format(const std::string& format) {
  return format.size() == 1 && format[0] >= '2' && format[0] <= '9';
}

// Returns the file's format, which is empty for an empty file. It marks the connection as failed if
// the file is damaged, belongs to another program, or has a newer format.
std::string inspect(SqliteConnection& connection, int cache_kib) {
  const ChecksumVfs& checksums = connection.checksums();
  connection.checksums().tolerate();
  connection.open(cache_kib);
  const bool is_empty = read_value(connection, "SELECT count(*) FROM sqlite_master") == "0";
  const std::string refusal = is_empty ? "" : refusal_of(connection);
  const bool has_format = !is_empty && !refusal.starts_with("it is a database");
  std::string format = has_format ? format_of(connection) : "";
  const bool is_current = format == sqlite_format_name || format == young_format_name;
  const bool is_edited = checksums.is_edited() && is_current;
  if (is_later_format(format) || (!refusal.empty() && !checksums.has_mismatch()))
    connection.fail("open", refusal);
  else if (checksums.has_mismatch() && !is_edited)
    connection.fail_as_damaged("open", "a page's checksum does not match");
  // A file of the current format lacks checksums only if another program, such as the sqlite3
  // shell, has edited it, or if its header is damaged. SQLite's own check tells which.
  if (is_current && !checksums.is_on() && read_value(connection, "PRAGMA quick_check(1)") != "ok" &&
      !connection.failure())
    connection.fail_as_damaged("open", "it has no valid checksums and fails SQLite's own check");
  return format;
}

}  // namespace

bool open_and_upgrade(SqliteConnection& connection, int cache_kib) {
  const std::string format = inspect(connection, cache_kib);
  const bool is_new = read_value(connection, "PRAGMA page_count") == "0";
  if (connection.failure()) return false;
  if (!is_new && connection.checksums().is_on()) {
    connection.checksums().enforce();
    return audit_wal(connection);
  }
  // A crash can leave a file that has a first page but no tables. Such a file has to be rebuilt
  // too, because SQLite reserves the room for stamps only in a new file.
  if (!is_new && format.empty() && !make_tables(connection)) return false;
  if (!is_new && !rebuild(connection, cache_kib)) return false;
  // Reopen the connection, because it has cached the file's old header, which may be half written.
  connection.close();
  connection.checksums().enforce();
  return connection.open(cache_kib) && (!is_new || reserve_stamps(connection));
}

}  // namespace patina::storage
