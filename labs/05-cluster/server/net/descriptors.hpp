// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How many clients a node can serve without being short of file descriptors itself.
//
//   clients_max(wanted)    raises the process's limit of open files as far as it may, and returns
//                          `wanted`, or fewer if the limit is too low for them
//   connection_limits(clients, nodes)   the same, and how the other descriptors are shared out
//
// Clients must not take the descriptors that a node needs for its log, its rows and the other
// nodes: a node that can't begin a new log file stops.
// Rests on: getrlimit(2): a process may raise its soft limit up to the hard one.
// Thread rule: call it before other threads begin.
#pragma once

#include <cstddef>

namespace patina::access {

std::size_t clients_max(std::size_t wanted);

struct ConnectionLimits {
  std::size_t clients = 0;
  std::size_t spool_files = 0;
  std::size_t http_clients = 0;
  std::size_t strangers = 0;  // on the peers' port, beyond one connection for each member
};
ConnectionLimits connection_limits(std::size_t clients, std::size_t nodes);

}  // namespace patina::access
