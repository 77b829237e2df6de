// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The Offload of a node: a thread that syncs the WAL, or one that writes to SQLite.
//
// Interface: channel_offload(executor) starts one. REQUIRES: the executor outlives it.
//
// A job travels to the thread in a Box (1a), through a channel (2c). It returns through a list in
// an Arc (2a) of a Mutex (2b), since the executor must not block on a channel.
// Invariant: every job is destroyed on the executor's thread, also one that never ran.
// Thread rule: the same as for Offload.
#pragma once

#include <patina/async/offload.hpp>
#include <patina/executor.hpp>

#include <memory>

namespace patina::app {

[[nodiscard]] std::unique_ptr<Offload> channel_offload(Executor& executor);

}  // namespace patina::app
