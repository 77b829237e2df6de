// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Batches: splits a request that is too large for one Raft entry into several smaller requests.
//
// Interface:
//   cut_into_batches(request, limits)   moves the request's keys into smaller requests, and returns
//                                       those. Returns none if the request is small enough
//   lets_continue(answer)               may the next batch follow this answer?
//
// Invariants:
//   - the first batch of a Prewrite holds the primary key. Heartbeats extend only the primary lock,
//     and a reader rolls back an old transaction whose primary key has no lock;
//   - a Prewrite that is split into batches never uses one-phase commit or async commit.
// Thread rule: pure functions.
#pragma once

#include <patina/mvcc/requests.hpp>
#include <server/client/size_limits.hpp>

#include <vector>

namespace patina::cluster {

std::vector<mvcc::Request> cut_into_batches(mvcc::Request& request, const RpcLimits& limits);
std::size_t prewrite_bytes(const mvcc::Request& request);  // 0 for other requests
bool lets_continue(const mvcc::Answer& answer);

}  // namespace patina::cluster
