// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/sql.hpp>

namespace testkit::cluster {

std::string text_of(const Cell& cell) {
  if (const auto* number = std::get_if<std::int64_t>(&cell)) return std::to_string(*number);
  const auto* const text = std::get_if<std::string>(&cell);
  return text == nullptr ? "null" : "'" + *text + "'";
}

std::string text_of(const std::vector<Row>& rows) {
  std::string text;
  for (const Row& row : rows) {
    text += text.empty() ? "(" : " (";
    for (std::size_t i = 0; i < row.size(); ++i) text += (i == 0 ? "" : ", ") + text_of(row[i]);
    text += ")";
  }
  return text.empty() ? "no rows" : text;
}

std::string sql_of(const Plan& plan) {
  static constexpr const char* comparisons[] = {" = ", " <> ", " < ", " <= ", " > ", " >= "};
  static constexpr const char* measures[] = {"count", "sum", "min", "max"};
  const auto name = [](std::uint64_t column) { return "c" + std::to_string(column); };
  std::string columns, cells, where, order;
  for (const std::uint64_t column : plan.columns)
    columns += (columns.empty() ? "" : ", ") + name(column);
  cells = columns;
  for (const Measure& each : plan.measures)
    cells += (cells.empty() ? "" : ", ") + std::string(measures[static_cast<int>(each.kind)]) +
             "(" + name(each.column) + ")";
  for (const auto& each : plan.where)
    where += (where.empty() ? " WHERE " : " AND ") + name(each.column) +
             comparisons[static_cast<int>(each.comparison)] + text_of(each.with);
  for (const auto& each : plan.order)
    order += std::to_string(each.column + 1) + (each.is_descending ? " DESC, " : ", ");
  std::string sql = "SELECT " + cells + " FROM t" + where;
  const bool has_groups = !plan.measures.empty() && !columns.empty();
  if (has_groups) sql += " GROUP BY " + columns;
  if (has_groups || plan.measures.empty())
    sql += " ORDER BY " + order + (has_groups ? columns : "c0");
  if (plan.limit != Plan::no_limit) sql += " LIMIT " + std::to_string(plan.limit);
  return sql;
}

SqlTable::SqlTable(const std::vector<Row>& rows, std::size_t columns) {
  sqlite3* opened = nullptr;
  PATINA_ASSERT(sqlite3_open(":memory:", &opened) == SQLITE_OK, "SQLite opens a table in memory");
  database_.reset(opened);
  std::string names = "c0";
  for (std::size_t i = 1; i < columns; ++i) names += ", c" + std::to_string(i);
  run("CREATE TABLE t(" + names + ")");
  for (const Row& row : rows) {
    std::string cells;
    for (std::size_t i = 0; i < columns; ++i)
      cells += (i == 0 ? "" : ", ") + text_of(patina::cluster::cell_of(row, i));
    run("INSERT INTO t VALUES(" + cells + ")");
  }
}

std::vector<Row> SqlTable::select(const Plan& plan) { return run(sql_of(plan)); }

void SqlTable::Close::operator()(sqlite3* database) const { sqlite3_close(database); }

std::vector<Row> SqlTable::run(const std::string& sql) {
  sqlite3_stmt* statement = nullptr;
  const int code = sqlite3_prepare_v2(database_.get(), sql.c_str(), -1, &statement, nullptr);
  PATINA_ASSERT(code == SQLITE_OK, "SQLite understands the SELECT of a plan");
  std::vector<Row> rows;
  while (sqlite3_step(statement) == SQLITE_ROW) {
    Row& row = rows.emplace_back();
    for (int i = 0; i < sqlite3_column_count(statement); ++i) row.push_back(cell(statement, i));
  }
  sqlite3_finalize(statement);
  return rows;
}

Cell SqlTable::cell(sqlite3_stmt* statement, int column) {
  const int type = sqlite3_column_type(statement, column);
  if (type == SQLITE_NULL) return {};
  if (type == SQLITE_INTEGER) return std::int64_t{sqlite3_column_int64(statement, column)};
  return std::string(reinterpret_cast<const char*>(sqlite3_column_text(statement, column)));
}

}  // namespace testkit::cluster
