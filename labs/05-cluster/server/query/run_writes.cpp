// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/query/run_writes.hpp>

#include <server/client/cluster_service.hpp>
#include <server/client/read_ahead.hpp>
#include <server/query/catalog.hpp>
#include <server/query/sample.hpp>
#include <server/query/tokens.hpp>
#include <server/resp/data_commands.hpp>
#include <server/resp/retry_loop.hpp>
#include <server/resp/transaction_errors.hpp>

#include <algorithm>
#include <functional>
#include <map>

namespace patina::sql {
namespace {

using Writes = std::map<std::string, std::string>;
using Prepared = Result<Writes, mvcc::Unreachable>;
using Prepare = std::function<Task<Prepared>(mvcc::Transaction&, cluster::OpenTransaction&)>;

// Runs one transaction, which writes the keys and values that `prepare` returns.
class Writer {
 public:
  Writer(QueryContext context, Prepare prepare)
      : context_(context),
        prepare_(std::move(prepare)),
        entry_(context.cluster.open_transactions()) {}

  // Commits, and retries after conflicts. Returns the error reply if that fails.
  Task<std::optional<std::string>> commit() {
    const resp::Retries retries{context_.transactions,       {},
                                context_.cluster.executor(), context_.commands,
                                &context_.cluster,           &entry_};
    const resp::RunAttempt body = [this](mvcc::Transaction& each) { return attempt(each); };
    resp::ErrorReply failure = co_await resp::commit_with_retries(retries, body);
    context_.footprint.clear_writes();
    co_return failure;
  }

 private:
  Task<resp::ErrorReply> attempt(mvcc::Transaction& transaction) {
    entry_.begun(transaction.start());
    const Prepared writes = co_await prepare_(transaction, entry_);
    if (!writes.has_value()) co_return resp::unreachable_reply(context_.commands, writes.error());
    resp::Footprint::Writes sizes;
    for (const auto& [key, value] : writes.value()) sizes[key] = value.size();
    if (const auto refused = context_.footprint.add_writes(sizes)) co_return resp::error(*refused);
    for (const auto& [key, value] : writes.value()) transaction.put(key, value);
    co_return std::nullopt;
  }

  QueryContext context_;
  Prepare prepare_;
  cluster::OpenTransaction entry_;
};

Task<Prepared> prepare_create(mvcc::Transaction& transaction, const CreateTable& create) {
  const auto found = co_await look_up(transaction, create.table);
  if (!found.has_value()) co_return unexpected(found.error());
  if (found->is_defined)
    co_return unexpected(refusal("the table " + create.table +
                                 " exists already, with the columns " +
                                 found->table.column_names()));
  Writes writes;
  writes[definition_key(create.table)] = Table{create.table, create.columns}.definition();
  co_return writes;
}

// Gives each row a value for each column, in the order of the table.
Result<Insert, mvcc::Unreachable> with_all_columns(Insert insert, const Table& table) {
  const Table named{table.name, insert.columns.empty() ? table.columns : insert.columns};
  for (std::vector<Literal>& row : insert.rows) {
    if (row.size() != named.columns.size())
      return unexpected(
          refusal("a row of " + table.name + " needs a value for each of " + named.column_names()));
    if (insert.columns.empty()) continue;
    std::vector<Literal> whole(table.columns.size());
    for (std::size_t i = 0; i < row.size(); ++i) {
      const Result<std::uint64_t, std::string> column = table.column(named.columns[i]);
      if (!column.has_value()) return unexpected(refusal(column.error()));
      whole[column.value()] = std::move(row[i]);
    }
    row = std::move(whole);
  }
  return insert;
}

// Returns the value that Table::key_digits gets if these are the table's first rows.
std::size_t key_digits_of(const Insert& insert) {
  std::size_t digits = 0;
  for (const std::vector<Literal>& row : insert.rows) {
    const Literal& key = row.front();
    if (std::holds_alternative<std::int64_t>(key.cell))
      digits = std::max(digits, key.unquoted.starts_with('0') ? key.unquoted.size() : 1);
  }
  return std::min(digits, key_digits_max);
}

Prepared rows_of(const Insert& insert, const Table& table) {
  Writes writes;
  for (const std::vector<Literal>& row : insert.rows) {
    const std::optional<std::string> key = table.key_of(row.front());
    if (!key || key->size() > resp::key_bytes_max)
      return unexpected(refusal(table.columns.front() + " is the key: it is not NULL, and has " +
                                "at most " + std::to_string(resp::key_bytes_max) +
                                " bytes with the table's name"));
    cluster::Row cells;
    for (std::size_t i = 1; i < row.size(); ++i) cells.push_back(row[i].cell);
    if (!writes.insert_or_assign(*key, cluster::encode_value(cells)).second && !insert.replaces)
      return unexpected(refusal("two rows have the key " + excerpt(*key)));
  }
  return writes;
}

// Returns `writes`, unless one of their keys exists. With `may_repeat`, a key may exist if it has
// the value that is to be written.
Task<Prepared> unless_overwriting(mvcc::Transaction& transaction, cluster::OpenTransaction& entry,
                                  Writes writes, bool may_repeat) {
  std::vector<std::string_view> keys;
  for (const auto& write : writes) keys.emplace_back(write.first);
  cluster::ReadAhead ahead(&entry, std::move(keys));
  for (const auto& write : writes) {
    const auto old = co_await transaction.get(write.first);
    if (!old.has_value()) co_return unexpected(old.error());
    if (!old.value() || (may_repeat && old.value() == write.second)) continue;
    const char* const advice = may_repeat ? " with another value than the sample's: DEL it first"
                                          : ": REPLACE INTO overwrites it";
    co_return unexpected(refusal("the key " + excerpt(write.first) + " exists" + advice));
  }
  co_return std::move(writes);
}

Task<Prepared> prepare_insert(mvcc::Transaction& transaction, cluster::OpenTransaction& entry,
                              const Insert& insert) {
  const auto found = co_await look_up(transaction, insert.table);
  if (!found.has_value()) co_return unexpected(found.error());
  if (!found->is_defined) co_return unexpected(no_such_table(insert.table));
  Table table = found->table;
  const auto whole = with_all_columns(insert, table);
  if (!whole.has_value()) co_return unexpected(whole.error());
  if (table.key_digits == 0 && key_digits_of(whole.value()) > 0) {
    const mvcc::Range first(table.keys().begin, table.keys().end, 1);
    const auto pairs = co_await transaction.scan(first);
    if (!pairs.has_value()) co_return unexpected(pairs.error());
    if (pairs.value().empty()) {
      table.key_digits = key_digits_of(whole.value());
      transaction.put(definition_key(table.name), table.definition());
    }
  }
  Prepared writes = rows_of(whole.value(), table);
  if (!writes.has_value() || insert.replaces) co_return writes;
  co_return co_await unless_overwriting(transaction, entry, std::move(writes.value()), false);
}

constexpr std::size_t sample_batch_rows = 500;
static_assert(sample_rows % sample_batch_rows == 0);

Task<Prepared> prepare_sample(mvcc::Transaction& transaction, cluster::OpenTransaction& entry,
                              std::size_t first) {
  const Table table = sample_table();
  const auto found = co_await look_up(transaction, table.name);
  if (!found.has_value()) co_return unexpected(found.error());
  if (found->exists && found->table.columns != table.columns)
    co_return unexpected(refusal("there is another table " + table.name + ": delete the keys " +
                                 table.prefix() + "* and " + definition_key(table.name) +
                                 " first"));
  Writes writes;
  if (!found->is_defined) writes[definition_key(table.name)] = table.definition();
  for (std::size_t i = first; i < first + sample_batch_rows; ++i)
    writes[table.prefix() + sample_key(i)] = cluster::encode_value(sample_cells(i));
  co_return co_await unless_overwriting(transaction, entry, std::move(writes), true);
}

}  // namespace

Task<std::string> run_create(const CreateTable& create, QueryContext context) {
  Writer writer(context, [&](auto& each, auto&) { return prepare_create(each, create); });
  const std::optional<std::string> error = co_await writer.commit();
  co_return error.value_or(resp::simple("OK"));
}

Task<std::string> run_insert(const Insert& insert, QueryContext context) {
  Writer writer(context,
                [&](auto& each, auto& entry) { return prepare_insert(each, entry, insert); });
  const std::optional<std::string> error = co_await writer.commit();
  co_return error.value_or(resp::number(static_cast<std::int64_t>(insert.rows.size())));
}

Task<std::string> load_sample(QueryContext context) {
  for (std::size_t first = 0; first < sample_rows; first += sample_batch_rows) {
    Writer writer(context,
                  [first](auto& each, auto& entry) { return prepare_sample(each, entry, first); });
    const std::optional<std::string> error = co_await writer.commit();
    if (error) co_return *error;
  }
  const Table table = sample_table();
  co_return resp::simple("loaded " + std::to_string(sample_rows) + " rows into " + table.name +
                         " (" + table.column_names() + ")");
}

}  // namespace patina::sql
