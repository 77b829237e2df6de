// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/query/run_query.hpp>

#include <server/query/run_select.hpp>
#include <server/query/run_writes.hpp>

namespace patina::sql {

Task<std::string> run_query(const std::vector<std::string>& words, QueryContext context) {
  const Result<Statement, std::string> parsed = parse(words);
  if (!parsed.has_value()) co_return resp::error("ERR " + parsed.error());
  const Statement& statement = parsed.value();
  if (const auto* const select = std::get_if<Select>(&statement)) {
    co_return co_await run_select(*select, context);
  }
  if (const auto* const create = std::get_if<CreateTable>(&statement)) {
    co_return co_await run_create(*create, context);
  }
  if (const auto* const insert = std::get_if<Insert>(&statement)) {
    co_return co_await run_insert(*insert, context);
  }
  co_return co_await load_sample(context);
}

}  // namespace patina::sql
