// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads the execution that has just stopped, from `world` and the trace.
//
// Threads are counted from `first_thread`, and those before it are left out. Each stack is still
// one text of addresses (testkit/stack.hpp).
// Thread rule: one thread of the system, between two executions.
#pragma once

#include "../trace.hpp"
#include "view.hpp"

namespace testkit::explore {

std::vector<StepThread> snapshot_threads(int first_thread, Mask offered);
std::vector<StepValue> snapshot_values(int first_thread);
StepEvent snapshot_event(const Event& event, int first_thread);
std::string snapshot_end(Mask offered);

}  // namespace testkit::explore
