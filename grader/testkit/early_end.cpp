// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "early_end.hpp"

#include <testkit/channel.hpp>

#include <atomic>
#include <cstdlib>

namespace testkit::detail {
namespace {

constexpr int failures_max = 20;
constexpr int steps_after_failure_max = 20;

bool is_allowed = false;
std::atomic<int> failures{0};
std::atomic<int> steps_after_failure{0};

}  // namespace

void allow_early_end() { is_allowed = true; }

void count_failure() {
  if (++failures >= failures_max) end_if_failed();
}

void count_step() {
  if (failures > 0 && ++steps_after_failure > steps_after_failure_max) end_if_failed();
}

// A process that is not connected to the grader is never ended here. Such a process is a child that
// the test has forked, and an early exit would change the exit code that the test examines.
void end_if_failed() {
  if (failures > 0 && is_allowed && is_connected()) std::_Exit(EXIT_FAILURE);
}

}  // namespace testkit::detail
