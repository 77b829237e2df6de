// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An Offload that runs blocking jobs on a thread of its own. A node uses one such Offload to sync
// the WAL, and another to write to SQLite.
//
// Interface: channel_offload(executor) starts one. REQUIRES: the executor outlives it.
//
// A job travels to the thread in a Box (1a), through a channel (2c). The finished job comes back
// through a shared list, which is in a Mutex (2b) inside an Arc (2a). A second channel is not used,
// because the executor must not block on a channel.
// Invariant: every job is destroyed on the executor's thread, also one that never ran.
// Thread rule: the same as for Offload.
#pragma once

#include <patina/async/offload.hpp>
#include <patina/executor.hpp>

#include <memory>

namespace patina::app {

[[nodiscard]] std::unique_ptr<Offload> channel_offload(Executor& executor);

}  // namespace patina::app
