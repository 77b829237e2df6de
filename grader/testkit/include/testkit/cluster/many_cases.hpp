// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// check_many_cases(2000, [](Dice& dice) { ... }) runs independent random cases. If a case fails, it
// is shrunk to a simpler case that still fails. Unlike check_cases, many cases share a child
// process, so a test can afford thousands.
// Thread rule: that of testkit/sequences.hpp.
#pragma once

#include <testkit/sequences.hpp>

#include <cstddef>
#include <functional>

namespace testkit::cluster {

// Fewer than `count` cases may run: a case with the same seed as the one before it is skipped.
void check_many_cases(std::size_t count, const std::function<void(Dice&)>& one_case);

}  // namespace testkit::cluster
