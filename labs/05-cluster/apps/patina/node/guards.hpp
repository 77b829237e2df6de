// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the program's commands have against strangers.
//
// Interface:
//   read_guards(options)                   Result: credentials and a password, or what is wrong
//   guards_of(options, config, peers)      the same for a node, or why its addresses need others
//
// TLS needs OpenSSL 3 (Debian: libssl-dev) when the program is built. Without it everything else
// works, and whoever names a certificate is told.
// Thread rule: any.
#pragma once

#include "cli/addresses.hpp"
#include "cli/options.hpp"

#include <patina/result.hpp>
#include <server/net/guards.hpp>
#include <server/node/node_config.hpp>

#include <string>

namespace patina::app {

Result<access::Guards, std::string> read_guards(const GuardOptions& options);

// REQUIRES: all addresses can be read.
Result<access::Guards, std::string> guards_of(const NodeOptions& options,
                                              const cluster::NodeConfig& config,
                                              const Peers& peers);

}  // namespace patina::app
