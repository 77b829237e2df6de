// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The two phases of a script (script.hpp), which are task 4c; reads come with them:
//   prewrite 20 a=x -b              transaction 20 puts x to a and erases b; the first key is its
//                                   primary, if --primary=KEY names no other; --ttl=3000
//                                   --whole: these are all of its keys
//   commit 20@30 a b
// Thread rule: pure functions.
#pragma once

#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/prewrite.hpp>
#include <testkit/mvcc/script_reads.hpp>

#include <string>

namespace testkit::mvcc {

std::string prewrite(ScriptStore& store, const Command& command);

std::string commit(ScriptStore& store, const Command& command);

Verbs script_phases();

}  // namespace testkit::mvcc
