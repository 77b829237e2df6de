// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A thread that spins on a lock which it holds itself. The explorer sees only an endless loop.
//
// Interface: explain_self_deadlock(story). If that is why an explored run does not end, the failure
// says so, has the place at which the thread took the lock, and marks both steps.
// Thread rule: one thread for each story.
#pragma once

#include <grader/engine/run/records.hpp>

namespace grader {

void explain_self_deadlock(Story& story);

}  // namespace grader
