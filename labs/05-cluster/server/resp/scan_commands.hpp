// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SCAN and RANGE, the commands that read ranges of keys. Both read page by page.
//
// Interface:
//   co_await run_scan(scope, words)    SCAN cursor [MATCH pattern] [COUNT count]
//   co_await run_range(scope, words)   RANGE [begin [end [limit]]]: keys and values, for people
//
// A node that does not remember a cursor (scan_cursors.hpp) looks for the key that it was made
// from, among the first cursor_search_keys keys. If the key is not there, the cursor is refused.
// Invariant: a scan never skips a key that exists throughout, and never returns one twice.
// REQUIRES: both arguments outlive the task. Thread rule: the executor's thread.
#pragma once

#include <server/resp/data_commands.hpp>

#include <cstddef>

namespace patina::resp {

inline constexpr std::size_t cursor_search_keys = 100'000;

Task<DataReply> run_scan(DataScope& scope, const Words& words);

Task<DataReply> run_range(DataScope& scope, const Words& words);

}  // namespace patina::resp
