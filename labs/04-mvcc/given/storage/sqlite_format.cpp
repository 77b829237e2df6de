// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/sqlite_format.hpp>

namespace patina::storage {

std::string read_value(SqliteConnection& connection, const std::string& sql) {
  const auto statement = connection.prepare(sql);
  if (!connection.step(statement.get(), "open")) return "";
  return std::string(column_bytes(statement.get(), 0));
}

std::string format_of(SqliteConnection& connection) {
  return read_value(connection, "SELECT value FROM meta WHERE name = 'format'");
}

bool reserve_stamps(SqliteConnection& connection) {
  int bytes = sizeof(PageStamp);
  return connection.run("PRAGMA page_size=" + std::to_string(page_bytes), "make") &&
         connection.is_ok(
             sqlite3_file_control(connection.get(), "main", SQLITE_FCNTL_RESERVE_BYTES, &bytes),
             "make");
}

bool make_tables(SqliteConnection& connection) {
  std::string sql = "BEGIN IMMEDIATE;";
  sql += "CREATE TABLE meta(name TEXT PRIMARY KEY, value NOT NULL) WITHOUT ROWID;";
  sql += "INSERT INTO meta VALUES('format', '" + std::string(sqlite_format_name) + "');";
  for (const auto& [name, view] : sql_of_views()) sql += view + ";";
  // `v` is not declared NOT NULL here: in an ordinary (rowid) table, that constraint would make
  // each REPLACE use a statement journal.
  sql += "CREATE TABLE " + table_of(Family::data) + "(k BLOB PRIMARY KEY, v BLOB);";
  for (const Family family : {Family::lock, Family::write})
    sql +=
        "CREATE TABLE " + table_of(family) + "(k BLOB PRIMARY KEY, v BLOB NOT NULL) WITHOUT ROWID;";
  return connection.run(sql + "COMMIT", "make");
}

bool has_young_table(SqliteConnection& connection) {
  return read_value(connection, "SELECT 1 FROM sqlite_master WHERE name = 'cf_young'") == "1";
}

bool add_young_table(SqliteConnection& connection) {
  return connection.run("CREATE TABLE cf_young(k BLOB PRIMARY KEY, v BLOB NOT NULL) WITHOUT ROWID",
                        "write to") &&
         renew_views(connection);
}

bool renew_views(SqliteConnection& connection) {
  const bool has_young = has_young_table(connection);
  std::string sql;
  if (has_young && format_of(connection) != young_format_name)
    sql = "REPLACE INTO meta VALUES('format', '" + std::string(young_format_name) + "');";
  for (const auto& [name, view] : sql_of_views(has_young))
    if (read_value(connection, "SELECT sql FROM sqlite_master WHERE name = '" + name + "'") != view)
      sql += "DROP VIEW IF EXISTS " + name + ";" + view + ";";
  return sql.empty() || connection.run("BEGIN IMMEDIATE;" + sql + "COMMIT", "open");
}

std::string refusal_of(SqliteConnection& connection) {
  const std::string ours = read_value(connection,
                                      "SELECT count(*) FROM sqlite_master WHERE name IN "
                                      "('meta', 'cf_default', 'cf_lock', 'cf_write')");
  if (connection.failure()) return "";
  if (ours != "4") return "it is a database of another program";
  const std::string format = format_of(connection);
  if (connection.failure() || format == std::to_string(sqlite_format)) return "";
  if (format == sqlite_format_name || format == young_format_name) return "";
  return "a newer version of Patina made it (format " + format + ", and this version knows " +
         young_format_name + "); use that version";
}

bool prepare_file(SqliteConnection& connection, bool is_synced) {
  const std::string tables = read_value(connection, "SELECT count(*) FROM sqlite_master");
  const std::string refusal = tables == "0" ? "" : refusal_of(connection);
  if (connection.failure()) return false;
  if (!refusal.empty()) return connection.fail("open", refusal), false;
  if (read_value(connection, "PRAGMA journal_mode=WAL") != "wal") {
    if (!connection.failure()) connection.fail("open", "its file system has no shared memory");
    return false;
  }
  return connection.run(is_synced ? "PRAGMA synchronous=FULL" : "PRAGMA synchronous=NORMAL",
                        "open") &&
         (tables == "0" ? make_tables(connection) : renew_views(connection));
}

}  // namespace patina::storage
