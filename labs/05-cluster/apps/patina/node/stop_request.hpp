// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// StopRequest: lets a task wait until the process is asked to stop, or the node has failed.
//
// Interface: co_await stop.wait(). SIGTERM, SIGINT and SIGHUP request a stop, and the log names the
// signal. SIGHUP stays ignored if the process was started that way, as `nohup` does.
// Lifetime: `node` and `log` must outlive this object. Thread rule: the executor's thread.
#pragma once

#include "log.hpp"

#include <server/node/node.hpp>
#include <server/raftstore/signal.hpp>

#include <asio/signal_set.hpp>

namespace patina::app {

class StopRequest {
 public:
  StopRequest(asio::io_context& io, cluster::Node& node, const Log& log);

  cluster::Signal::Wait wait() { return work_.wait(); }

 private:
  asio::signal_set signals_;
  cluster::Signal work_;
};

}  // namespace patina::app
