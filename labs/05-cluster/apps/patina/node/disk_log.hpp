// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// watch_disk(node, log): a task that runs as long as the node does. While the disk hangs, or slow
// syncs keep elections from finishing, it logs a warning twice a minute. `node` and `log` must
// outlive the task.
// Thread rule: the executor's thread.
#pragma once

#include "log.hpp"
#include "status/survey_text.hpp"

#include <patina/task.hpp>
#include <patina/timer.hpp>
#include <server/node/node.hpp>

#include <chrono>

namespace patina::app {

inline Task<void> watch_disk(const cluster::Node& node, const Log& log) {
  for (;;) {
    const cluster::NodeStatus status = node.status();
    if (status.is_disk_hung)
      log("the disk of node " + raft::to_string(status.id) + " hangs. Until it answers, this " +
          "node hands its leaderships to the others, and fails its health check");
    else if (status.slow_sync_ms > 0)
      log(slow_disk_text(status.id, status.slow_sync_ms) +
          ". Take other load off that disk, or move the data folder to a faster one");
    const bool has_warned = status.is_disk_hung || status.slow_sync_ms > 0;
    co_await sleep_for(std::chrono::seconds(has_warned ? 30 : 1));
  }
}

}  // namespace patina::app
