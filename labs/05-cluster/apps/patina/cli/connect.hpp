// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How the program's commands connect to a node: addresses, TLS, the password and --cluster.
//
// Interface:
//   connect_to_node(options, guards, timeout)   a client that has authenticated
//   failure_of(reply)                           the exit code and message for an error reply
// Lifetime: the guards outlive the client. Thread rule: any thread.
#pragma once

#include "options.hpp"

#include <patina/result.hpp>
#include <server/net/guards.hpp>
#include <server/resp/client.hpp>

#include <chrono>
#include <string>

namespace patina::app {

struct CommandFailure {
  int code = exit_failed;
  std::string what;
};

Result<resp::Client, CommandFailure> connect_to_node(const ClientOptions& options,
                                                     const access::Guards& guards,
                                                     std::chrono::milliseconds timeout);
CommandFailure failure_of(const resp::Reply& reply);

}  // namespace patina::app
