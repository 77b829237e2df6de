// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The reads of a script (script.hpp), which are task 4b:
//   get 30 a                        the value of a at 30; "get newest a"
//   scan 30                         all keys at 30; "scan 30 b e": from b up to, and without, e
//                                   --backward, --limit=2
// --passes=20 ignores the locks of transaction 20.
// Thread rule: pure functions.
#pragma once

#include <patina/mvcc/scan.hpp>
#include <testkit/mvcc/script.hpp>

#include <string>
#include <vector>

namespace testkit::mvcc {

std::string told(const patina::mvcc::Blocker& blocker);

std::vector<patina::mvcc::Timestamp> passes_of(const Command& command);

// As a node does: a commit in one phase will be behind every read.
void note_read(ScriptStore& store, patina::mvcc::Timestamp at);

std::string get(ScriptStore& store, const Command& command);

std::string scan(ScriptStore& store, const Command& command);

Verbs script_reads();

}  // namespace testkit::mvcc
