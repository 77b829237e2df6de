// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Orders: a small table for plans, and plans that are drawn for it.
//
//   column   0 key          1 town        2 price           3 note
//            'order/017'    a text        an integer        a text
//                                         or null           or null
//
// There are few towns, prices and notes, so that groups have many rows and many rows are equal.
// Thread rule: pure functions.
#pragma once

#include <patina/base/random.hpp>
#include <patina/cluster/plan.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace testkit::cluster {

inline constexpr std::size_t order_columns = 4;

std::string order_key(std::uint64_t number);

// The cells behind the key.
patina::cluster::Row drawn_order(patina::base::Random& random);

patina::cluster::Plan drawn_plan(patina::base::Random& random);

}  // namespace testkit::cluster
