// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs generated statements on a cluster and on SQLite with the same rows, and compares the
// results.
#include "query_cluster.hpp"

#include <patina/base/random.hpp>
#include <server/resp/reply.hpp>
#include <testkit/catch.hpp>

#include <sqlite3.h>

#include <array>
#include <string>
#include <vector>

namespace generated_sql {
namespace {

using namespace testkit::cluster;
using patina::base::Random;
using Texts = std::vector<std::string>;
namespace resp = patina::resp;

class Sqlite {
 public:
  Sqlite() { sqlite3_open(":memory:", &database_); }
  Sqlite(const Sqlite&) = delete;
  Sqlite& operator=(const Sqlite&) = delete;
  ~Sqlite() { sqlite3_close(database_); }

  // Runs the statement, and returns its rows encoded as a node would send them.
  std::string run(const std::string& sql) {
    sqlite3_stmt* statement = nullptr;
    if (sqlite3_prepare_v2(database_, sql.c_str(), -1, &statement, nullptr) != SQLITE_OK)
      return sqlite3_errmsg(database_);
    Texts rows;
    while (sqlite3_step(statement) == SQLITE_ROW) {
      Texts cells;
      for (int i = 0; i < sqlite3_column_count(statement); ++i) cells.push_back(cell(statement, i));
      rows.push_back(resp::list(cells));
    }
    return sqlite3_finalize(statement) == SQLITE_OK ? resp::list(rows) : sqlite3_errmsg(database_);
  }

 private:
  static std::string cell(sqlite3_stmt* statement, int column) {
    const int type = sqlite3_column_type(statement, column);
    if (type == SQLITE_NULL) return resp::nothing();
    const std::string title = sqlite3_column_name(statement, column);
    const bool is_key = title == "id" || title == "min(id)" || title == "max(id)";  // sent as text
    if (type == SQLITE_INTEGER && !is_key)
      return resp::number(sqlite3_column_int64(statement, column));
    if (type == SQLITE_FLOAT) {  // QUERY prints 15 digits; SQLite's default depends on its version
      std::array<char, 32> text{};
      const double value = sqlite3_column_double(statement, column);
      return resp::bulk(sqlite3_snprintf(text.size(), text.data(), "%!.15g", value));
    }
    return resp::bulk(reinterpret_cast<const char*>(sqlite3_column_text(statement, column)));
  }

  sqlite3* database_ = nullptr;
};

std::string pick(Random& random, const Texts& texts) { return texts[random.below(texts.size())]; }

std::string joined(const Texts& items, const std::string& head = "", const char* between = ", ") {
  std::string text;
  for (const std::string& item : items) text += (text.empty() ? head : between) + item;
  return text;
}

// `small` and `large` hold integers, `name` texts, and `mixed` both.
const Texts columns = {"id", "small", "large", "name", "mixed"};

std::string literal_for(Random& random, const std::string& column) {
  if (column == "id") {
    const std::string number = std::to_string(static_cast<int>(random.below(400)) - 20);
    return pick(random,
                {number, number, "'" + number + "'", "'" + number + "'", "'" + number + "x'"});
  }
  if (random.chance(1, 8)) return "null";
  if (column == "large") return std::to_string(static_cast<std::int64_t>(random.next()) >> 10);
  if (column == "small" || (column == "mixed" && random.chance(1, 2)))
    return std::to_string(static_cast<int>(random.below(9)) - 4);
  return pick(random, {"''", "'a'", "'A'", "'a b'", "'it''s'", "'7'", "'z'", "'\xc3\xa9'"});
}

std::string condition(Random& random) {
  const std::string column = pick(random, columns);
  const std::string literal = literal_for(random, column);
  if (random.chance(1, 6)) return column + pick(random, {" is null", " is not null"});
  if (random.chance(1, 6))
    return column + " between " + literal + " and " + literal_for(random, column);
  return column + pick(random, {" = ", "!=", " <> ", "<", " <= ", " > ", ">="}) + literal;
}

// Returns a random aggregate. It never picks avg(large), because SQLite rounds after each row, so
// the last digit of that average would differ.
std::string aggregate(Random& random) {
  if (random.chance(1, 12)) return pick(random, {"sum(mixed)", "avg(name)", "sum(id)"});
  if (random.chance(1, 2))
    return pick(random, {"count(*)", "count(1)", "sum(small)", "SUM(large)", "avg(small)"});
  const std::string function = pick(random, {"count(", "min(", "max("});
  return function + pick(random, columns) + ")";
}

template <class Draw>
Texts some(Random& random, std::uint64_t least, std::uint64_t most, Draw draw) {
  Texts texts(least + random.below(most - least + 1));
  for (std::string& text : texts) text = draw(random);
  return texts;
}

// SQL does not define the order of ties. QUERY breaks them by key or by group, so SQLite's
// statement gets extra sort keys.
struct Drawn {
  std::string ours;
  std::string sqlites;
};

Drawn draw_select(Random& random) {
  const auto column = [](Random& each) { return pick(each, columns); };
  const bool is_grouped = random.chance(1, 2);
  const bool is_distinct = !is_grouped && random.chance(1, 4);
  const Texts groups = some(random, 0, is_grouped ? 2 : 0, column);
  const auto term = [&](Random& each) {
    if (!is_grouped) return column(each);
    return groups.empty() || each.chance(2, 3) ? aggregate(each) : pick(each, groups);
  };
  const Texts terms = some(random, 1, 4, term);
  Texts order = some(random, 0, 2, [&](Random& each) {
    const bool is_position = is_distinct || each.chance(1, 2);
    const std::string key = is_position ? std::to_string(1 + each.below(terms.size())) : term(each);
    return key + pick(each, {"", " asc", " desc"});
  });
  const bool is_all = !is_grouped && !is_distinct && terms.size() == 1 && random.chance(1, 2);
  const std::string head = std::string(is_distinct ? "select distinct " : "select ") +
                           (is_all ? "*" : joined(terms)) + " from t" +
                           joined(some(random, 0, 2, condition), " where ", " and ") +
                           joined(groups, " group by ");
  const std::string limit = random.chance(1, 2) ? " limit " + std::to_string(random.below(9)) : "";
  const std::string ours = head + joined(order, " order by ") + limit;
  const Texts ties = is_grouped ? groups : is_distinct ? terms : Texts{"cast(id as text)"};
  order.insert(order.end(), ties.begin(), ties.end());
  return {ours, head + joined(order, " order by ") + limit};
}

std::string draw_replace(Random& random, std::uint64_t rows) {
  const Texts named = random.chance(1, 2) ? columns : Texts{"mixed", "id", "small"};
  const auto row = [&named](Random& each) {
    Texts cells;
    for (const std::string& column : named) cells.push_back(literal_for(each, column));
    return "(" + joined(cells) + ")";
  };
  return "replace into t " + (named == columns ? "" : "(" + joined(named) + ")") + " values " +
         joined(some(random, rows, rows, row));
}

// Returns false if QUERY has refused the statement for one of the `reasons`.
bool compare(QueryCluster& cluster, Sqlite& sqlite, const Drawn& select, const Texts& reasons) {
  const std::string found = rows_in(cluster.ask(select.ours));
  for (const std::string& reason : reasons)
    if (found.starts_with("-ERR") && found.find(reason) != std::string::npos) return false;
  const std::string expected = sqlite.run(select.sqlites);
  if (found != expected)
    testkit::broke_rule("not SQL's answer: " + select.ours + " gives " + found + "; SQLite gives " +
                        expected);
  return true;
}

TEST_CASE("QUERY answers generated statements as SQLite does, over several regions and pages") {
  const bool has_integer_keys = GENERATE(false, true);
  const auto story = [&](QueryCluster& cluster) {
    Random random(30);
    Sqlite sqlite;
    const std::string type = has_integer_keys ? "int" : "text";
    sqlite.run("create table t (id " + type + " primary key, small, large, name, mixed)");
    cluster.ask("create table t (" + joined(columns) + ")");
    const std::string first_key = has_integer_keys ? "(1)" : "('1')";
    sqlite.run("insert into t (id) values " + first_key);
    cluster.ask("insert into t (id) values " + first_key);
    for (const char* const neighbour : {"t", "t.", "t0"}) cluster.set(neighbour, "no row of t");
    for (const char* const key : {"t/15", "t/25", "t/5"}) cluster.split(key);
    Texts reasons = {"sum and avg take integers"};
    if (!has_integer_keys) reasons.emplace_back("would compare otherwise as a number");
    int answered = 0;
    for (int round = 0; round < 400; ++round) {
      if (round % 100 == 0) {
        const std::string replace = draw_replace(random, 80);
        sqlite.run(replace);
        testkit::check(cluster.ask(replace) == ":80\r\n", "the rows are written");
      }
      answered += compare(cluster, sqlite, draw_select(random), reasons) ? 1 : 0;
    }
    testkit::check(answered > 320, "few statements are refused");
    const std::string alias = "select name, small as name from t order by name, id";
    compare(cluster, sqlite, {alias, alias}, {});
    const std::string all = cluster.ask("select count(*) from t");
    testkit::check(figure_in(all, "regions") == 4, "the rows are in four regions");
    testkit::check(figure_in(all, "pages") > 8, "a region answers in several pages");
  };
  with_query_cluster(story, 2 << 10);
}

// A number as people write it: bare, or in quotes and in any spelling.
std::string spelled_number(Random& random) {
  std::string number = pick(random, {"0", "7", "42", "100", "500", "999", "1000", "-3"});
  if (random.chance(1, 4)) return number;
  const std::string front = pick(random, {"", "", "", "", "0", "00", "+", " "});
  return "'" + front + number + pick(random, {"", "", "", "", ".0", ".5", "e1", " ", "x"}) + "'";
}

TEST_CASE("For texts against numbers, QUERY gives SQLite's answer or an error") {
  with_query_cluster([](QueryCluster& cluster) {
    Random random(79);
    Sqlite sqlite;
    for (const auto& [table, first] : {std::pair("plain", "1"), std::pair("padded", "001")}) {
      const std::string name = table;
      sqlite.run("create table " + name + " (id int primary key)");
      cluster.ask("create table " + name + " (id)");
      for (const std::string& key :
           Texts{first, "7", "'7'", "'42'", "100", "'1000'", "-3", "'7x'"}) {
        const std::string replace = joined({"replace into", name, "values (", key, ")"}, "", " ");
        cluster.ask(replace);
        sqlite.run(replace);
      }
    }
    sqlite.run("create table raw (key text, value numeric)");
    for (const std::string& value : Texts{"7", "042", "100", "-3", "word", "(1)"}) {
      cluster.set("raw/" + value, value);
      sqlite.run("insert into raw values ('" + joined({value, value}, "", "', '") + "')");
    }
    int answered = 0;
    for (int round = 0; round < 400; ++round) {
      std::string sql = "select count(*) from ";
      sql += pick(random, {"plain where id", "padded where id", "raw where value"});
      sql += pick(random, {" = ", " != ", " < ", " <= ", " > ", " >= "});
      sql += spelled_number(random);
      answered += compare(cluster, sqlite, {sql, sql}, {"quotes"}) ? 1 : 0;
    }
    testkit::check(answered > 180, "plain spellings are answered");
  });
}

TEST_CASE("Over fractions that SET wrote, QUERY gives SQLite's answer or an error") {
  with_query_cluster([](QueryCluster& cluster) {
    Random random(51);
    Sqlite sqlite;
    sqlite.run("create table v (key text, value numeric)");
    std::string key = "a";
    for (const std::string& value : Texts{"10", "-3", "2000", "word", "20.5", "-0.25", "1.0e+30"}) {
      cluster.set("v/" + key, value);
      sqlite.run("insert into v values ('" + joined({key, value}, "", "', '") + "')");
      ++key.front();
    }
    int answered = 0;
    for (int round = 0; round < 200; ++round) {
      const std::string function = pick(random, {"", "count", "sum", "avg", "min", "max"});
      std::string sql = "select " + (function.empty() ? "key" : function + "(value)");
      sql += " from v where key " + pick(random, {"< 'd'", "< 'e'", "!= 'd'", "> 'd'"});
      sql += pick(random, {"", " and value > 1000", " and value <= 10", " and value is not null"});
      if (function.empty()) sql += pick(random, {"", " order by value"});
      answered +=
          compare(cluster, sqlite, {sql, sql}, {"no 64-bit integer", "v/d has a text"}) ? 1 : 0;
    }
    testkit::check(answered > 80, "a fraction that a statement does not use is no obstacle");
  });
}

}  // namespace
}  // namespace generated_sql
