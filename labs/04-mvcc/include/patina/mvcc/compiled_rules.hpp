// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Non-inline wrappers through which execute() calls the rules (request handlers) of task 4d and
// later tasks. The tests of these tasks run a whole store. With the wrappers, editing one task's
// rules does not recompile the rules of the other tasks.
//
// Interface: each function calls the rule of the same name in patina::mvcc, and does nothing else.
// Invariants: this header includes none of the headers that learners edit in this lab. The wrappers
// of each task are in one source file in labs/04-mvcc/given/mvcc, which includes that task's
// headers.
// Thread rule: pure functions.
#pragma once

#include <patina/mvcc/requests.hpp>
#include <patina/mvcc/step.hpp>
#include <patina/storage/engine.hpp>

namespace patina::mvcc::compiled {

// Task 4d: compiled_status.cpp
Step<Rollback::Answer> rollback(const storage::View& view, const Rollback& request);
Step<CheckStatus::Answer> check_status(const storage::View& view, const CheckStatus& request);
Step<Resolve::Answer> resolve(const storage::View& view, const Resolve& request);
Step<Heartbeat::Answer> heartbeat(const storage::View& view, const Heartbeat& request);

// Task 4g: compiled_hold.cpp
Step<Hold::Answer> hold(const storage::View& view, const Hold& request);
Step<Release::Answer> release(const storage::View& view, const Release& request);
Step<Prewrite::Answer> prewrite_held(const storage::View& view, const Prewrite& request,
                                     Timestamp newest_read);

// Task 4h: compiled_async.cpp
Step<Prewrite::Answer> prewrite_async(const storage::View& view, const Prewrite& request,
                                      Timestamp newest_read);
Step<CheckStatus::Answer> check_async(const storage::View& view, const CheckStatus& request);
Step<CheckSecondaries::Answer> check_secondaries(const storage::View& view,
                                                 const CheckSecondaries& request);

// Task 4i: compiled_changes.cpp
Scan::Answer changes(const storage::View& view, const Scan& scan);

// Task 4j: compiled_collect.cpp
bool is_too_late(const Request& request, Timestamp safepoint);
Step<Collect::Answer> collect(const storage::View& view, const Collect& request);

}  // namespace patina::mvcc::compiled
