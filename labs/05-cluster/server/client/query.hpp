// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// query(service, plan, keys, at, rows_max): runs a plan over all regions that hold some of the keys
// (5f). A region looks at `rows_max` rows for each of its answers.
//
//   const auto now = co_await service.timestamp();
//   const auto rows = co_await query(service, plan, KeyRange(), now.value());
//
// The result is that of the rows as they were at `at`; or it is Unreachable, with the last error.
// Locks in the way are settled as a Transaction does it (4e).
//
// query(asker, request, at) is the same for a caller that chooses through which service locks are
// settled, and that sees each page before it is merged.
// REQUIRES: the arguments outlive the task. Thread rule: the executor's thread.
#pragma once

#include <server/client/cluster_service.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

namespace patina::cluster {

Task<Result<std::vector<Row>, mvcc::Unreachable>> query(ClusterService& service, Plan plan,
                                                        KeyRange keys, mvcc::Timestamp at,
                                                        std::uint64_t rows_max = 256);

struct QueryRequest {
  Plan plan;
  KeyRange keys;
  mvcc::Service& transactions;
  std::uint64_t rows_max;
  // May be empty. An error that it returns ends the query.
  std::function<std::optional<mvcc::Unreachable>(GroupId, const PlanPage&)> on_page;
};

Task<Result<std::vector<Row>, mvcc::Unreachable>> query(Asker& asker, const QueryRequest& request,
                                                        mvcc::Timestamp at);

}  // namespace patina::cluster
