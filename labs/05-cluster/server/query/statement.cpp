// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/query/statement.hpp>

#include <patina/base/unexpected.hpp>
#include <server/query/token_reader.hpp>

#include <algorithm>
#include <limits>
#include <utility>

namespace patina::sql {
namespace {

using cluster::Comparison;
using Aggregate = cluster::Measure::Kind;

constexpr std::pair<std::string_view, Comparison> comparisons[] = {
    {"=", Comparison::equal},    {"==", Comparison::equal},   {"!=", Comparison::unequal},
    {"<>", Comparison::unequal}, {"<", Comparison::less},     {"<=", Comparison::at_most},
    {">", Comparison::greater},  {">=", Comparison::at_least}};

constexpr std::pair<std::string_view, Aggregate> aggregates[] = {{"count", Aggregate::count},
                                                                 {"sum", Aggregate::sum},
                                                                 {"avg", Aggregate::sum},
                                                                 {"min", Aggregate::min},
                                                                 {"max", Aggregate::max}};

constexpr std::string_view reserved_words[] = {
    "and", "as", "distinct", "from", "group", "limit", "not", "null", "order", "select", "where"};

template <class Read>
auto read_list(TokenReader& reader, Read read_item) {
  std::vector<decltype(read_item(reader))> items;
  do {
    if (items.size() == list_items_max)
      reader.fail("a list has at most " + std::to_string(list_items_max) + " items");
    items.push_back(read_item(reader));
  } while (reader.take(","));
  return items;
}

std::string read_column(TokenReader& reader) { return lower(reader.name("a column")); }

Term read_term(TokenReader& reader) {
  const std::string name = read_column(reader);
  Term term{name, std::nullopt, name};
  if (!reader.take("(")) return term;
  for (const auto& [known, aggregate] : aggregates)
    if (name == known) term.aggregate = aggregate;
  if (!term.aggregate)
    reader.fail("no such function: " + name + ". There are count, sum, avg, min and max");
  term.is_average = name == "avg";
  const std::string argument = lower(reader.next().text);
  const bool counts_rows = name == "count" && (reader.take("*") || reader.take("1"));
  term.column = counts_rows ? "*" : read_column(reader);
  term.title = name + "(" + argument + ")";
  reader.expect(")");
  return term;
}

Term read_result_term(TokenReader& reader) {
  if (reader.take("*")) return {"*", std::nullopt, "*"};
  Term term = read_term(reader);
  term.has_alias = reader.take("as");
  if (term.has_alias) term.title = lower(reader.name("a name"));
  return term;
}

Term read_term_or_position(TokenReader& reader) {
  if (!reader.is_at_number()) return read_term(reader);
  return {std::to_string(reader.count()), std::nullopt, {}};
}

SortKey read_sort_key(TokenReader& reader) {
  SortKey key{read_term_or_position(reader)};
  if (!reader.take("asc")) key.is_descending = reader.take("desc");
  return key;
}

void read_condition(TokenReader& reader, std::vector<Predicate>& where) {
  const std::string column = read_column(reader);
  if (reader.take("between")) {
    where.push_back({column, Comparison::at_least, reader.literal()});
    reader.expect("and");
    where.push_back({column, Comparison::at_most, reader.literal()});
    return;
  }
  if (reader.take("is")) {
    const bool is_negated = reader.take("not");
    reader.expect("null");
    if (!is_negated) return where.push_back({column, {}, {}, true});
    // IS NOT NULL becomes ">= the smallest integer". All integers and texts pass that test, and
    // null does not.
    where.push_back({column, Comparison::at_least, {std::numeric_limits<std::int64_t>::min(), {}}});
    return;
  }
  for (const auto& [sign, comparison] : comparisons)
    if (reader.take(sign)) return where.push_back({column, comparison, reader.literal()});
  reader.fail_expecting("one of = != < <= > >=, BETWEEN, IS NULL or IS NOT NULL");
}

Select read_select(TokenReader& reader) {
  Select select;
  select.is_distinct = reader.take("distinct");
  select.terms = read_list(reader, read_result_term);
  if (reader.take("from")) select.table = reader.name("a table");
  for (bool has_more = reader.take("where"); has_more; has_more = reader.take("and")) {
    read_condition(reader, select.where);
    if (select.where.size() > list_items_max)
      reader.fail("WHERE has at most " + std::to_string(list_items_max) + " comparisons");
  }
  if (reader.take("group")) {
    reader.expect("by");
    select.group_by = read_list(reader, read_term_or_position);
  }
  if (reader.take("order")) {
    reader.expect("by");
    select.order_by = read_list(reader, read_sort_key);
  }
  if (reader.take("limit")) select.limit = reader.count();
  return select;
}

// REQUIRES: the opening parenthesis has been read.
std::vector<std::string> read_column_names(TokenReader& reader) {
  std::vector<std::string> columns = read_list(reader, read_column);
  if (!reader.take(")")) reader.fail_expecting("',' or ')'. A column has a name, and no type");
  for (const std::string& column : columns)
    if (std::ranges::count(columns, column) > 1) reader.fail("duplicate column name: " + column);
  return columns;
}

CreateTable read_create(TokenReader& reader) {
  CreateTable create;
  reader.expect("table");
  create.table = reader.name("a table");
  if (reader.take("not")) reader.fail("CREATE TABLE has no IF NOT EXISTS: leave it out");
  reader.expect("(");
  create.columns = read_column_names(reader);
  return create;
}

Insert read_insert(TokenReader& reader, bool replaces) {
  Insert insert;
  insert.replaces = replaces;
  if (reader.take("or")) reader.fail("INSERT has no OR clause: REPLACE INTO overwrites rows");
  reader.expect("into");
  insert.table = reader.name("a table");
  if (reader.take("(")) insert.columns = read_column_names(reader);
  reader.expect("values");
  do {
    reader.expect("(");
    insert.rows.push_back(read_list(reader, [](TokenReader& each) { return each.literal(); }));
    reader.expect(")");
  } while (reader.take(","));
  return insert;
}

Statement read_statement(TokenReader& reader) {
  if (reader.take("select")) return read_select(reader);
  if (reader.take("create")) return read_create(reader);
  if (reader.take("insert")) return read_insert(reader, false);
  if (reader.take("replace")) return read_insert(reader, true);
  if (!reader.take("load") || !reader.take("sample"))
    reader.fail_expecting("SELECT, CREATE TABLE, INSERT INTO, REPLACE INTO or LOAD SAMPLE");
  return LoadSample{};
}

}  // namespace

Result<Statement, std::string> parse(const std::vector<std::string>& words) {
  // A shell or redis-cli that has split the statement has also removed its quotes.
  if (words.size() != 2)
    return unexpected(
        std::string("QUERY takes the statement as one argument: put it in double quotes"));
  auto tokens = tokenize(words[1]);
  if (!tokens.has_value()) return unexpected(tokens.error());
  TokenReader reader(std::move(tokens.value()));
  Statement statement = read_statement(reader);
  reader.take(";");
  if (reader.next().kind != Token::Kind::end) reader.fail_expecting("the end of the statement");
  if (reader.error()) return unexpected(*reader.error());
  return statement;
}

bool is_name(std::string_view word) {
  constexpr std::size_t name_bytes_max = 64;
  constexpr std::string_view characters = "0123456789_abcdefghijklmnopqrstuvwxyz";
  const std::string name = lower(word);
  return !name.empty() && name.size() <= name_bytes_max && name.front() > '9' &&
         name.find_first_not_of(characters) == std::string::npos &&
         std::count(std::begin(reserved_words), std::end(reserved_words), name) == 0;
}

}  // namespace patina::sql
