// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Answers a Scan in steps that each visit a bounded number of keys.
//
// The scan rule of 4b stops after `limit` rows, but deleted keys yield no rows, so one call could
// visit any number of keys. Each step therefore gives the rule a narrower range, and the node does
// other work between steps.
//
// Interface:
//   first_step_keys(scan)          how many keys the first step visits, to fill the scan's page
//   narrow_scan(store, scan, keys) cuts the scan's range after `keys` keys; returns the rest
//   co_await scan_in_steps(context, question, ask)   returns one page of the scan, and calls `ask`
//                                                    for each step
//
// A client treats an empty page as the end of the region. So if the RPC's time runs out before a
// row is found, the answer is not_ready, with the range that is still unread.
// Invariant: if a range has no rows and no blocking locks at a timestamp, that stays true under any
// later leader. So a range that was found empty need not be read again.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/store_context.hpp>

#include <functional>
#include <optional>

namespace patina::cluster {

std::uint64_t first_step_keys(const mvcc::Scan& scan);
std::optional<KeyRange> narrow_scan(const NodeStore& store, mvcc::Scan& scan, std::uint64_t keys);
// REQUIRES: the question's request is a Scan.
Task<Reply> scan_in_steps(const StoreContext& context, AskRegion question,
                          std::function<Task<Reply>(AskRegion)> ask);

}  // namespace patina::cluster
