// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/net/descriptors.hpp>

#include <algorithm>

#include <sys/resource.h>

namespace patina::access {

std::size_t clients_max(std::size_t wanted) {
  // Descriptors reserved for the node's files, its peers and its HTTP clients.
  static constexpr std::size_t of_node = 256;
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

ConnectionLimits connection_limits(std::size_t clients, std::size_t nodes) {
  ConnectionLimits limits;
  // Each client may need two descriptors: its socket, and a temporary (spool) file for its input.
  limits.clients = std::min(clients, clients_max(2 * clients));
  rlimit limit{};
  static_cast<void>(::getrlimit(RLIMIT_NOFILE, &limit));
  // Besides the clients, reserve 64 descriptors for the WAL, SQLite's connections and snapshots,
  // and three for each peer: two links and a DNS lookup.
  const rlim_t taken = limits.clients + 64 + 3 * nodes;
  const rlim_t spare = std::max(limit.rlim_cur, taken + 8) - taken;
  limits.http_clients = std::min<rlim_t>(spare / 2, 128);
  limits.strangers = std::min<rlim_t>(spare / 4, 1024);
  limits.spool_files = spare - limits.http_clients - limits.strangers;
  return limits;
}

}  // namespace patina::access
