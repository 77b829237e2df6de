// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The periods of the node's background work. At the default tick, 20 ticks are a second.
// Thread rule: constants.
#pragma once

#include <cstdint>

namespace patina::cluster {

constexpr std::uint64_t outage_period_ticks = 4;      // checks if a group waits for silent voters
constexpr std::uint64_t members_period_ticks = 20;    // a join or a removal takes its next step
constexpr std::uint64_t placement_period_ticks = 20;  // regions send heartbeats, and PD plans
constexpr std::uint64_t leaders_period_ticks = 40;    // leaders report routes, and check for splits
constexpr std::uint64_t flush_period_ticks = 200;     // flushes even few rows, to shrink the log
constexpr std::uint64_t witness_period_ticks = 200;   // the peers' log positions are persisted
// If the write backlog lasts this long, the disk has stalled, and the node hands over its
// leaderships.
constexpr std::uint64_t stall_ticks = 60;
// The disk hangs if one sync of the WAL, or one background job, takes this long. A background job
// may write many megabytes.
constexpr std::uint64_t hung_sync_ticks = 100;
constexpr std::uint64_t hung_job_ticks = 300;

}  // namespace patina::cluster
