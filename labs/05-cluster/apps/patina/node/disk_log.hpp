// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// watch_disk(node, log): a task that runs as long as the node does. While slow syncs keep elections
// from finishing, it logs a warning twice a minute. `node` and `log` must outlive the task.
// Thread rule: the executor's thread.
#pragma once

#include "log.hpp"
#include "status/survey_text.hpp"

#include <patina/task.hpp>
#include <patina/timer.hpp>
#include <server/node/node.hpp>

#include <chrono>
#include <cstdint>

namespace patina::app {

inline Task<void> watch_disk(const cluster::Node& node, const Log& log) {
  for (;;) {
    const std::uint64_t sync_ms = node.status().slow_sync_ms;
    if (sync_ms > 0)
      log(slow_disk_text(node.config().id, sync_ms) +
          ". Take other load off that disk, or move the data folder to a faster one");
    co_await sleep_for(std::chrono::seconds(sync_ms > 0 ? 30 : 1));
  }
}

}  // namespace patina::app
