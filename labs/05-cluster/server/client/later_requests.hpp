// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Requests and fields of lab 04's tasks beyond the core. route_request.hpp (5e) need not know them:
// here they are divided and joined with its help.
//
// Interface:
//   divide_any(request, map)     as divide(request, map), for each request that goes to its keys
//   join_any(answers)            as join(answers), for every answer but a Scan's
// Thread rule: pure functions.
#pragma once

#include <patina/cluster/route_request.hpp>

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

namespace patina::cluster {

Division divide_any(const mvcc::Request& request, const RegionMap& map);

mvcc::Answer join_any(std::vector<mvcc::Answer> answers);

}  // namespace patina::cluster
