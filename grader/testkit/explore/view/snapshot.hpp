// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Takes a snapshot of the execution that has just stopped: its threads, values and events. The data
// comes from `world` and the trace.
//
// Threads are numbered from `first_thread`, and earlier threads are left out. Each stack is still a
// single string of addresses (testkit/stack.hpp); view_of() turns these into source lines.
// Thread rule: one OS thread, between two executions.
#pragma once

#include "../trace.hpp"
#include "view.hpp"

namespace testkit::explore {

std::vector<StepThread> snapshot_threads(int first_thread, Mask offered);
std::vector<StepValue> snapshot_values(int first_thread);
StepEvent snapshot_event(const Event& event, int first_thread);
std::string snapshot_end(Mask offered);

}  // namespace testkit::explore
