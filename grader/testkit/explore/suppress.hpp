// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Suppresses the data races that a project knows about and accepts (Options::accepted_races).
//
// Interface: call accept_race(program, finding) right after an execution has failed. It returns
// true iff the finding is a race in which one of the two memory accesses is on the accepted list.
// Later executions then ignore all races that involve this access.
// Looking up source lines is slow, so it is done only for accesses that race, and once for each.
// Thread rule: call it only between two executions.
#pragma once

#include "shrink.hpp"

namespace testkit::explore {

bool accept_race(const Program& program, Finding finding);

}  // namespace testkit::explore
