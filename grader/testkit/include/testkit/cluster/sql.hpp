// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SqlTable: SQLite as a judge of plans. It has the rows in a table of its own, in memory, and runs
// the SELECT that says the same as a plan.
//
//   SqlTable table(rows, 4);            columns c0, the key, to c3
//   table.select(plan)                  what the plan should give
//   sql_of(plan)                        its SELECT, for people too
//   text_of(rows)                       "(order/01, 7, null)", for people
//
// Where a plan's order leaves rows equal, SQL promises nothing. So the SELECT goes on by key, or by
// group, as the contract of run_plan.hpp says.
// Thread rule: one thread.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/cluster/plan.hpp>

#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include <sqlite3.h>

namespace testkit::cluster {

using patina::cluster::Cell;
using patina::cluster::Measure;
using patina::cluster::Plan;
using patina::cluster::Row;

std::string text_of(const Cell& cell);
std::string text_of(const std::vector<Row>& rows);

// Constants stand in the text: the tests' texts have no quotes in them.
std::string sql_of(const Plan& plan);

class SqlTable {
 public:
  SqlTable(const std::vector<Row>& rows, std::size_t columns);
  std::vector<Row> select(const Plan& plan);

 private:
  struct Close {
    void operator()(sqlite3* database) const;
  };

  std::vector<Row> run(const std::string& sql);
  static Cell cell(sqlite3_stmt* statement, int column);

  std::unique_ptr<sqlite3, Close> database_;
};

}  // namespace testkit::cluster
