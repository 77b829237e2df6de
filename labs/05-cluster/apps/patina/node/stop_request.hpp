// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// StopRequest: ready when the process is told to end, or when the node has failed.
//
// Interface: co_await stop.wait(). SIGTERM, SIGINT and SIGHUP ask for the end, and the log says
// which one has. SIGHUP does not if the process was started to ignore it, as `nohup` does.
// Lifetime: node and log outlive it. Thread rule: the executor's thread.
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
