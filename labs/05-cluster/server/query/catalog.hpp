// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The catalog: which tables there are, as a transaction sees them.
//
// Interface:
//   co_await look_up(transaction, name)   the table's definition, and whether it has any row
//   refusal(sentence)                     a final error, which a retry will not change
// REQUIRES: the arguments outlive the task. Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/service.hpp>
#include <server/query/table.hpp>

#include <string>
#include <utility>

namespace patina::mvcc {
class Transaction;
}

namespace patina::sql {

struct CatalogEntry {
  Table table;
  bool is_defined = false;
  bool exists = false;  // the table is defined, or some key begins with its prefix
};

Task<Result<CatalogEntry, mvcc::Unreachable>> look_up(mvcc::Transaction& transaction,
                                                      const std::string& name);

[[nodiscard]] inline mvcc::Unreachable refusal(std::string sentence) {
  return {std::move(sentence), true};
}
[[nodiscard]] mvcc::Unreachable no_such_table(const std::string& name);

}  // namespace patina::sql
