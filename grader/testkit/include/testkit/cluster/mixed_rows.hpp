// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws random table rows and query plans. They are more irregular than those of orders.hpp.
//
// Column 0 is the key, and columns 1 and 3 mix all kinds of cells. Column 2 has no text cells,
// because SQLite would convert them to numbers in a sum. A plan names any columns in any order, and
// may repeat or omit the key.
// Thread rule: pure functions.
#pragma once

#include <patina/base/random.hpp>
#include <patina/cluster/plan.hpp>

#include <cstdint>
#include <vector>

namespace testkit::cluster {

// The keys of the rows are order_key(0), order_key(1), and so on.
std::vector<patina::cluster::Row> mixed_rows(patina::base::Random& random, std::uint64_t count);

patina::cluster::Plan mixed_plan(patina::base::Random& random);

}  // namespace testkit::cluster
