// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/net/descriptors.hpp>

#include <algorithm>

#include <sys/resource.h>

namespace patina::access {

std::size_t clients_max(std::size_t wanted) {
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
