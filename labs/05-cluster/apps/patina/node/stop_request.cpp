// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "stop_request.hpp"

#include <csignal>
#include <string>

namespace patina::app {

StopRequest::StopRequest(asio::io_context& io, cluster::Node& node, const Log& log)
    : signals_(io, SIGINT, SIGTERM) {
  struct sigaction hangup {};
  if (::sigaction(SIGHUP, nullptr, &hangup) == 0 && hangup.sa_handler != SIG_IGN)
    signals_.add(SIGHUP);
  signals_.async_wait([this, &node, &log](const asio::error_code& error, int number) {
    if (error) return;
    const char* const name = number == SIGHUP ? "SIGHUP" : number == SIGINT ? "SIGINT" : "SIGTERM";
    log("node " + raft::to_string(node.config().id) + " stops on " + name);
    work_.set();
  });
  node.on_failure([this](const cluster::NodeError&) { work_.set(); });
}

}  // namespace patina::app
