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
// REQUIRES: the service outlives the task. Thread rule: the executor's thread.
#pragma once

#include <server/client/cluster_service.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

namespace patina::cluster {

Task<Result<std::vector<Row>, mvcc::Unreachable>> query(ClusterService& service, Plan plan,
                                                        KeyRange keys, mvcc::Timestamp at,
                                                        std::uint64_t rows_max = 256);

}  // namespace patina::cluster
