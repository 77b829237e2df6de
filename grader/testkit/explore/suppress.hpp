// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Suppresses the data races that a project knows about and accepts (Options::accepted_races).
//
// Interface: accept_race(program, finding), right after the execution that failed. Returns true iff
// the finding is an accepted race; later executions then ignore the races of that access.
// Looking up source lines is slow, so it is done only for accesses that race, and once for each.
// Thread rule: call it only between two executions.
#pragma once

#include "shrink.hpp"

namespace testkit::explore {

bool accept_race(const Program& program, Finding finding);

}  // namespace testkit::explore
