// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What others do about transactions in a script (script.hpp), which is task 4d; both phases and the
// reads come with it:
//   status 20 a                     what does the primary key a say of transaction 20?
//                                   --reader=50: somebody wants to read past it, at 50
//                                   --after=5000: it is asked 5000 ms after 1970
//                                   --overdue: the lock that was met has outlived its time to live
//   rollback 20 a b
//   resolve 20@30 b                 it was committed at 30: do so here; "resolve 20 b": rolled back
//   heartbeat 20 a --ttl=3000
// Thread rule: pure functions.
#pragma once

#include <patina/mvcc/resolve.hpp>
#include <patina/mvcc/rollback.hpp>
#include <patina/mvcc/status.hpp>
#include <testkit/mvcc/script_phases.hpp>

#include <optional>
#include <string>

namespace testkit::mvcc {

std::string first_key(const Command& command);

std::string status(ScriptStore& store, const Command& command);

std::string rollback(ScriptStore& store, const Command& command);

std::string resolve(ScriptStore& store, const Command& command);

std::string heartbeat(ScriptStore& store, const Command& command);

Verbs script_others();

}  // namespace testkit::mvcc
