// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs lab 04's rule for a request, and keeps its answer within the limits of an RPC.
//
// The rules limit a scan by rows, not by bytes. So a scan runs on a view that stops loading long
// values once the page is full. The remaining rows are left for the next page.
//
// Interface:
//   execute_bounded(view, request, newest_read, limits, is_keys_only)   as mvcc::execute
//   answer_bytes(answer)    roughly the memory that the answer takes
// Invariants: a page has at least one row if the range has one. A Prewrite that meets many locks
// names only the first ones; the client resolves these and asks again.
// Thread rule: pure functions.
#pragma once

#include <patina/cluster/questions.hpp>
#include <patina/mvcc/execute.hpp>
#include <server/client/size_limits.hpp>

#include <cstddef>

namespace patina::cluster {

// The most rows in one step of a scan. This many rows fit into a message even if each row's key and
// its lock's primary key have 4 KiB.
inline constexpr std::uint64_t step_rows_max = 512;

mvcc::Done execute_bounded(const storage::View& view, const mvcc::Request& request,
                           mvcc::Timestamp newest_read, const RpcLimits& limits, bool is_keys_only);
// Reads the keys of `batch` at the timestamp of `scan`. It stops at the first key that is outside
// the range of `scan`, or that exceeds the byte limit.
// REQUIRES: the region holds the range of `scan`.
mvcc::Done execute_batch_get(const storage::View& view, const mvcc::Scan& scan,
                             const BatchGet& batch, const RpcLimits& limits);
std::size_t answer_bytes(const mvcc::Answer& answer);

}  // namespace patina::cluster
