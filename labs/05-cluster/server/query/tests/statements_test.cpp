// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests QUERY as users see it: its errors, its limits, its sample table and its cost figures.
#include "query_cluster.hpp"

#include <patina/base/random.hpp>
#include <server/query/select_plan.hpp>
#include <server/query/table_text.hpp>
#include <testkit/catch.hpp>

#include <string>
#include <vector>

namespace sql_statements {
namespace {

using namespace testkit::cluster;
namespace sql = patina::sql;
namespace mvcc = patina::mvcc;

void expect_in(const std::string& reply, const std::string& part) {
  if (reply.find(part) == std::string::npos)
    testkit::broke_rule("expected " + part + " in " + reply.substr(0, 400));
}

void create_pets(QueryCluster& cluster) {
  expect_in(cluster.ask("create table pets (name, kind, age)"), "+OK");
  expect_in(cluster.ask("insert into pets values ('rex', 'guide dog', 3), (7, 'cat', null);"),
            ":2");
}

// Parses the statement, and plans a SELECT against the table pets. Returns the error, or an empty
// string.
std::string error_of(const std::string& statement) {
  const auto parsed = sql::parse({"QUERY", statement});
  if (!parsed.has_value()) return parsed.error();
  const auto* const select = std::get_if<sql::Select>(&parsed.value());
  if (select == nullptr) return "";
  const auto planned = sql::plan_select(*select, {"pets", {"name", "kind", "age"}});
  return planned.has_value() ? "" : planned.error();
}

// The client dies between its prewrite and its commit.
Task<std::string> leave_lock(QueryCluster::Service& service, std::string key) {
  const auto start = co_await service.timestamp();
  if (!start.has_value()) co_return "no timestamp";
  mvcc::Prewrite prewrite;
  prewrite.start = start.value();
  prewrite.primary = key;
  prewrite.ttl_ms = 500;
  prewrite.mutations.push_back({mvcc::LockKind::put, key, "100"});
  const auto answer = co_await mvcc::ask(service, std::move(prewrite));
  co_return answer.has_value() ? "locked" : "not locked";
}

TEST_CASE("A statement that QUERY cannot run gets an error that names the mistake") {
  const std::pair<std::string, const char*> mistakes[] = {
      {"", "syntax error at the end: expected SELECT"},
      {"select from pets", "near 'from': expected a column"},
      {"select colour", "no such column: colour. pets has name, kind, age"},
      {"select total(age)", "no such function: total"},
      {"select count(distinct age)", "SELECT DISTINCT"},
      {"select * where kind = \"name\"", "not with the column name"},
      {"insert or replace into pets values (1)", "REPLACE INTO overwrites"},
      {"create table if not exists t (a)", "no IF NOT EXISTS"},
      {"select * where age = 1 or age = 2", "joined by AND alone"},
      {"select * where " + std::string(60'000, '('), "nothing nests"},
      {"select * where age > 1.5", "such as cents"},
      {"select * where age > 9223372036854775808", "integer overflow"},
      {"select * where kind = dog", "a text in single quotes"},
      {"select * where kind = 'dog", "closing quote"},
      {"select * where age is 3", "expected 'null'"},
      {"select * where name = '" + std::string(5000, 'k') + "'", "a key has at most 4096"},
      {"select kind, count(*)", "add it to GROUP BY"},
      {"select count(*) group by 1", "count(*) is an aggregate"},
      {"select kind order by 2", "numbered 1 to 1"},
      {"select kind order by max(age)", "needs a GROUP BY"},
      {"select * limit -1", "a number from 0"},
      {"select *" + std::string(70'000, ' '), "a statement has at most 65536"},
      {"create table t (a, A)", "duplicate column name: a"},
      {"create table t (a integer)", "no type"},
      {"delete from pets", "DEL deletes"}};
  for (const auto& [statement, part] : mistakes) {
    const std::string error = error_of(statement);
    INFO(error);
    CHECK(error.find(part) != std::string::npos);
  }
}

TEST_CASE("No sequence of tokens trips the parser or the planner") {
  const char* const tokens[] = {"name", "age",      "*",        ",",     "(",    ")",       "sum(",
                                "1",    "where",    "=",        "<",     "'a'",  "'",       "and",
                                "as",   "group by", "order by", "limit", "null", "between", "\xff"};
  patina::base::Random random(1);
  int planned = 0;
  for (int round = 0; round < 20'000; ++round) {
    std::string statement = "select";
    for (std::uint64_t left = random.below(8); left > 0; --left)
      statement.append(" ").append(tokens[random.below(std::size(tokens))]);
    planned += error_of(statement).empty() ? 1 : 0;
  }
  CHECK(planned > 100);
}

TEST_CASE("A row that is inserted can be read back") {
  with_query_cluster([](QueryCluster& cluster) {
    create_pets(cluster);
    const std::string rex = "*1\r\n*3\r\n$3\r\nrex\r\n$9\r\nguide dog\r\n:3\r\n";
    const std::string reply = cluster.ask("SELECT * FROM pets WHERE Name = 'rex'");
    expect_in(reply, "*3\r\n$4\r\nname\r\n$4\r\nkind\r\n$3\r\nage\r\n" + rex);
    testkit::check(figure_in(reply, "rows_read") == 1, "a condition on the key narrows the range");
    expect_in(cluster.ask("select * from pets where kind = 'guide dog'"), rex);
    expect_in(cluster.ask("select * from pets where name = 7"), "$3\r\ncat\r\n$-1\r\n");
    expect_in(cluster.ask_words({"query", "select * from pets where kind =", "01234"}),
              "-ERR QUERY takes the statement as one argument");
    expect_in(cluster.ask("insert into pets (name) values ('007')"), ":1");
    expect_in(cluster.ask("select name from pets order by 1"), "7\r\n*1\r\n$3\r\n007\r\n");
  });
}

TEST_CASE("A write that does not fit its table changes nothing") {
  with_query_cluster([](QueryCluster& cluster) {
    create_pets(cluster);
    expect_in(cluster.ask("create table pets (a)"), "-ERR the table pets exists already");
    expect_in(cluster.ask("insert into pets values ('a', 1, 1), ('rex', 1, 1)"), "exists: REPLACE");
    expect_in(cluster.ask("insert into pets values ('a', 1, 1), ('a', 1, 1)"), "two rows have");
    expect_in(cluster.ask("insert into pets values ('a', 1)"), "a value for each of name, kind");
    expect_in(cluster.ask("insert into pets values (null, 1, 1)"), "name is the key");
    expect_in(cluster.ask("insert into pets (age) values (1)"), "name is the key");
    expect_in(cluster.ask("insert into pets (name, x) values (1, 1)"), "no such column: x");
    expect_in(cluster.ask("insert into pet values (1, 1, 1)"), "-ERR no such table: pet.");
    expect_in(cluster.ask("select * from pet"), "-ERR no such table: pet.");
    expect_in(cluster.ask("select count(*) from pets"), "*1\r\n*1\r\n:2\r\n");
    cluster.set("orders/mine", "1");
    expect_in(cluster.ask("load sample"), "-ERR there is another table orders");
  });
}

TEST_CASE("Values of SET are rows of one column, and a value that is no row is named") {
  with_query_cluster([](QueryCluster& cluster) {
    cluster.set("account/1", "40");
    cluster.set("account/2", "2");
    expect_in(cluster.finish([](auto& node) { return leave_lock(node, "account/3"); }), "locked");
    expect_in(cluster.ask("select sum(value), max(key) from account"), ":42\r\n$1\r\n2\r\n");
    for (const std::string& value :
         {std::string(3, '\0'), encode_value(patina::cluster::Row(999))}) {
      cluster.set("blob", value);
      expect_in(cluster.ask("select count(*)"), "the value of blob is no row");
    }
    expect_in(cluster.ask("select count(*) where key < 'blob'"), "*1\r\n*1\r\n:2\r\n");
    cluster.set("table:account", "not, columns");
    expect_in(cluster.ask("select * from account"),
              "-ERR the value of table:account is not a list");
  });
}

TEST_CASE("A table of version 0.2.0 keeps its rows, and its keys stay texts") {
  with_query_cluster([](QueryCluster& cluster) {
    cluster.set("table:old", "id x");
    for (const char* const key : {"old/2", "old/9"})
      cluster.set(key, encode_value(patina::cluster::Row{1}));
    expect_in(cluster.ask("select count(*) from old where id < 5"), "*1\r\n*1\r\n:1\r\n");
    expect_in(cluster.ask("insert into old values (10, 7)"), ":1");
    expect_in(cluster.ask("select x from old where id = 10"), "*1\r\n*1\r\n:7\r\n");
    expect_in(cluster.ask("select count(*) from old where id < 5"), "the key old/10 is a text");
  });
}

TEST_CASE("A sum is exact to the ends of 64 bits, and an error beyond them") {
  with_query_cluster([](QueryCluster& cluster) {
    cluster.split("n/c");
    cluster.ask("create table n (id, part, x)");
    cluster.ask(
        "insert into n values ('a', 1, 9223372036854775806), ('b', 2, -9223372036854775807), "
        "('c', 1, 1), ('d', 2, -1), ('e', 1, 1), ('f', 2, -1)");
    expect_in(cluster.ask("select sum(x) from n where id < 'e' group by part"),
              ":9223372036854775807\r\n*1\r\n:-9223372036854775808\r\n");
    expect_in(cluster.ask("select sum(x) from n"), "*1\r\n*1\r\n:-1\r\n");
    expect_in(cluster.ask("select avg(x) from n where part = 1"), "3.07445734561826e+18");
    for (const char* const rest : {"where part = 1", "where part = 2",
                                   "where id < 'f' group by part order by 1 desc limit 0"})
      expect_in(cluster.ask(std::string("select sum(x) from n ") + rest), "-ERR integer overflow");
  });
}

TEST_CASE("The sample is the same every time, and an aggregate moves little of it") {
  with_query_cluster([](QueryCluster& cluster) {
    cluster.split("orders/05000");
    expect_in(cluster.ask("load sample"), "+loaded 10000 rows into orders");
    const std::string reply = cluster.ask("select count(*), sum(price), max(id) from orders");
    expect_in(reply, ":10000\r\n:3889945\r\n$5\r\n10000\r\n");
    testkit::check(figure_in(reply, "rows_read") == 10'000, "each row is read once");
    testkit::check(figure_in(reply, "bytes_travelled") * 100 < figure_in(reply, "bytes_read"),
                   "the rows stay where they are");
    expect_in(cluster.ask("select id from orders where id = 42"), "*1\r\n*1\r\n$5\r\n00042\r\n");
    expect_in(cluster.ask("select count(1) from orders where id < 100"), "*1\r\n*1\r\n:99\r\n");
    expect_in(cluster.ask("select id from orders where id < '00100'"), "rows_read\r\n:99\r\n");
    testkit::step("load it again after a row has changed");
    expect_in(cluster.ask("replace into orders (id, price) values (700, 1)"), ":1");
    expect_in(cluster.ask("load sample"), "-ERR the key 'orders/00700' exists with another value");
    expect_in(cluster.ask("select price from orders where id = 700"), "*1\r\n*1\r\n:1\r\n");
    testkit::step("a node is short of memory");
    cluster.budget->limit(256 << 10);
    expect_in(cluster.ask("select * from orders"), "memory");
    expect_in(cluster.ask("select * from orders order by price desc limit 3"), ":1620\r\n");
    expect_in(cluster.ask("select city, count(*) from orders group by city"), "Tokyo");
    testkit::check(cluster.budget->used() == 0, "a query gives its memory back");
  });
}

TEST_CASE("A result is bounded in bytes, however often it names a large value") {
  with_query_cluster([](QueryCluster& cluster) {
    cluster.set("large", std::string(300 << 10, 'x'));
    std::string statement = "select value";
    for (int i = 1; i < 64; ++i) statement += ", value";
    expect_in(cluster.ask(statement), "-ERR the result of a query takes at most 8388608 bytes");
    expect_in(cluster.ask(statement + ", value"), "-ERR a list has at most 64 items");
  });
}

TEST_CASE("A result is printed as aligned columns, with its cost") {
  using patina::resp::Reply;
  const auto list = [](std::vector<Reply> items) { return Reply{Reply::Kind::list, "", 0, items}; };
  const auto text = [](const char* bytes) { return Reply{Reply::Kind::text, bytes, 0, {}}; };
  const auto number = [](int value) { return Reply{Reply::Kind::number, "", value, {}}; };
  const Reply null{Reply::Kind::nothing, "", 0, {}};
  const Reply reply =
      list({list({text("city"), text("sum")}),
            list({list({text("Troms\xc3\xb8"), number(7)}), list({null, number(12345)})}),
            list({text("rows_read"), number(9), text("bytes_read"), number(90),
                  text("bytes_travelled"), number(30), text("regions"), number(1)})});
  CHECK(sql::table_text(reply) ==
        "city      sum\nTroms\xc3\xb8      7\nNULL    12345\n"
        "(2 rows; 1 region read 9 rows of 90 bytes, and 30 bytes travelled)");
}

}  // namespace
}  // namespace sql_statements
