// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/query/catalog.hpp>

#include <patina/mvcc/transaction.hpp>

namespace patina::sql {

Task<Result<CatalogEntry, mvcc::Unreachable>> look_up(mvcc::Transaction& transaction,
                                                      const std::string& name) {
  CatalogEntry entry{Table(), false, true};
  if (name.empty()) co_return entry;
  const std::string key = definition_key(name);
  const auto definition = co_await transaction.get(key);
  if (!definition.has_value()) co_return unexpected(definition.error());
  Result<Table, std::string> table = table_of(name, definition.value());
  if (!table.has_value()) co_return unexpected(refusal(table.error()));
  entry.table = std::move(table.value());
  entry.is_defined = definition.value().has_value();
  if (entry.is_defined) co_return entry;
  const cluster::KeyRange keys = entry.table.keys();
  const mvcc::Range first(keys.begin, keys.end, 1);
  const auto pairs = co_await transaction.scan(first);
  if (!pairs.has_value()) co_return unexpected(pairs.error());
  entry.exists = !pairs.value().empty();
  co_return entry;
}

mvcc::Unreachable no_such_table(const std::string& name) {
  return refusal("no such table: " + name +
                 ". CREATE TABLE makes one, and LOAD SAMPLE makes orders");
}

}  // namespace patina::sql
