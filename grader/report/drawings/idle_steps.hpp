// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds the events of a walk that a report can leave out, because they do not help to explain the
// run. A walk is a simulated run without a clock, driven one step at a time
// (testkit/store/walk.hpp).
//
// Interface:
//   idle_steps(moments, choices)  the step numbers of the idle events; empty if the run is not a
//                                 walk
//   drop_idle_steps(capsule)      removes the idle events; the other events keep their numbers
//
// An event is idle if it broke no rule, changed no state that is shown, and is one of these:
//   - the sending of a message that never arrives;
//   - the sending of a message to the sender itself, since the arrival is shown anyway;
//   - a write or a sync of a node that does not crash later, and so never reads its disk again.
// Thread rule: pure functions.
#pragma once

#include <grader/report/capsules/capsule.hpp>

#include <set>
#include <string>
#include <vector>

namespace grader {

std::set<int> idle_steps(const std::vector<Moment>& moments, const std::string& choices);
void drop_idle_steps(Capsule& capsule);

}  // namespace grader
