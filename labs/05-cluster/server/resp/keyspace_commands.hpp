// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The commands on all keys at once. They read keys page by page, and fetch no values.
//
// Interface:
//   run_keys, run_dbsize, run_randomkey   KEYS, DBSIZE and RANDOMKEY, at one snapshot
//   run_flush                             FLUSHALL and FLUSHDB within one transaction: all or none
//   is_valid_flush(words)                 are its options right?
//   erase_some(scope, range, bytes)       one step of a FLUSHALL that is spread over many
//                                         transactions
//
// REQUIRES: the arguments outlive the task. Thread rule: the executor's thread.
#pragma once

#include <patina/mvcc/client.hpp>
#include <server/resp/data_commands.hpp>

#include <cstddef>

namespace patina::resp {

Task<DataReply> run_keys(DataScope& scope, const Words& words);
Task<DataReply> run_dbsize(DataScope& scope, const Words& words);
Task<DataReply> run_randomkey(DataScope& scope, const Words& words);
Task<DataReply> run_flush(DataScope& scope, const Words& words);

[[nodiscard]] bool is_valid_flush(const Words& words);

// Erases the first keys of `range`, until their writes cost more than `bytes`, and narrows the
// range to the remaining keys. Returns true iff no keys remain. If it sets scope.refusal, it has
// erased nothing.
Task<Result<bool, mvcc::Unreachable>> erase_some(DataScope& scope, mvcc::Range& range,
                                                 std::size_t bytes);

}  // namespace patina::resp
