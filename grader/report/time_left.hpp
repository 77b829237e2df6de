// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Estimates how long the rest of a job will take, assuming that the job continues at its average
// pace so far. ./test applies the same rule to its stages (grader/cmake/test_progress.sh).
// Thread rule: pure.
#pragma once

#include <chrono>
#include <cstdint>

namespace grader {

// `done` items have taken the time `spent`, and `left` items remain. REQUIRES: done > 0.
constexpr std::chrono::seconds time_at_same_pace(std::chrono::seconds spent, std::int64_t done,
                                                 std::int64_t left) {
  return spent * left / done;
}

}  // namespace grader
