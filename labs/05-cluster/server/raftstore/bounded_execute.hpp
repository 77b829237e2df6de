// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs lab 04's rule for a request, and keeps its answer within the limits of an RPC.
//
// The rules count rows, not bytes. A scan therefore runs on a view that stops loading long values
// once the page is full, and the rows from there on are left to the next page.
//
// Interface:
//   execute_bounded(view, request, newest_read, limits, is_keys_only)   as mvcc::execute
//   answer_bytes(answer)    about the memory that it takes
// Invariants: a page has at least one row if the range has one. A Prewrite that meets many locks
// names only the first ones; the client resolves these and asks again.
// Thread rule: pure functions.
#pragma once

#include <patina/cluster/questions.hpp>
#include <patina/mvcc/execute.hpp>
#include <server/client/size_limits.hpp>

#include <cstddef>

namespace patina::cluster {

// With keys and primary keys of 4 KiB, so many rows still fit into a message.
inline constexpr std::uint64_t step_rows_max = 512;

mvcc::Done execute_bounded(const storage::View& view, const mvcc::Request& request,
                           mvcc::Timestamp newest_read, const RpcLimits& limits, bool is_keys_only);
// REQUIRES: the region holds the range of `scan`. The answer ends at a key outside that range.
mvcc::Done execute_batch_get(const storage::View& view, const mvcc::Scan& scan,
                             const BatchGet& batch, const RpcLimits& limits);
std::size_t answer_bytes(const mvcc::Answer& answer);

}  // namespace patina::cluster
