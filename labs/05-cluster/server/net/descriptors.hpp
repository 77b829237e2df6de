// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How many clients a node can serve without being short of file descriptors itself.
//
//   clients_max(wanted)    raises the process's limit of open files as far as it may, and returns
//                          `wanted`, or fewer if the limit is too low for them
//
// Clients must not take the descriptors that a node needs for its log, its rows and the other
// nodes: a node that can't begin a new log file stops.
// Rests on: getrlimit(2): a process may raise its soft limit up to the hard one.
// Thread rule: call it before other threads begin.
#pragma once

#include <sys/resource.h>

#include <algorithm>
#include <cstddef>

namespace patina::access {

inline std::size_t clients_max(std::size_t wanted) {
  static constexpr std::size_t of_node = 256;  // files, other nodes, and the clients of its pages
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return wanted;
  const rlim_t needed = wanted + of_node;
  if (limit.rlim_cur < needed) {
    limit.rlim_cur = std::min(needed, limit.rlim_max);
    static_cast<void>(::setrlimit(RLIMIT_NOFILE, &limit));
    static_cast<void>(::getrlimit(RLIMIT_NOFILE, &limit));
  }
  if (limit.rlim_cur >= needed) return wanted;
  return std::max<std::size_t>(limit.rlim_cur, of_node + 16) - of_node;
}

}  // namespace patina::access
