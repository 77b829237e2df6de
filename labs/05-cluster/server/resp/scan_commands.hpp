// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SCAN and RANGE, the commands that read ranges of keys. Both read page by page.
//
// Interface:
//   co_await run_scan(scope, words)    SCAN cursor [MATCH pattern] [COUNT count] [TYPE type]
//   co_await run_range(scope, words)   RANGE [begin [end [limit]]]: lists keys with their values,
//                                      for interactive use
//
// If a node does not remember a cursor (scan_cursors.hpp), it searches the first cursor_search_keys
// keys for the key from which the cursor was made. If that key is not there, it refuses the cursor.
// Invariant: a scan never skips a key that exists throughout, and never returns one twice.
// REQUIRES: both arguments outlive the task. Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/client.hpp>
#include <server/resp/data_commands.hpp>

#include <cstddef>

namespace patina::resp {

inline constexpr std::size_t cursor_search_keys = 100'000;
inline constexpr std::size_t scan_page_rows = 1024;
inline constexpr std::size_t match_steps_max = 16 << 20;  // a pattern must not stall the event loop

using ScanPage = Result<std::vector<mvcc::Pair>, mvcc::Unreachable>;

// Reads one page. It resets the count for the limit on the bytes that one command may scan. That
// limit then applies to each page alone, so the caller has to limit the total size of its pages.
Task<ScanPage> read_scan_page(DataScope& scope, const mvcc::Range& range, bool is_keys_only);

// Like matches(), except for the empty key: in Redis it matches "*", but not "**".
bool matches_key(std::string_view pattern, std::string_view key);

Task<DataReply> run_scan(DataScope& scope, const Words& words);

Task<DataReply> run_range(DataScope& scope, const Words& words);

}  // namespace patina::resp
