// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// AnyNode: a client of the cluster that does not mind which node answers.
//
//   AnyNode node(ports, first)      nodes by their ports on loopback; the first one to try
//   node.client()                   connected, or not open if no node answers just now
// Thread rule: one thread.
#pragma once

#include <server/resp/client.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <thread>
#include <vector>

namespace patina::app {

class AnyNode {
 public:
  AnyNode(const std::vector<std::uint16_t>& ports, std::size_t first,
          std::chrono::seconds patience = std::chrono::seconds(15))
      : ports_(ports), next_(first), patience_(patience) {}

  // Goes from node to node until one answers.
  resp::Client& client() {
    for (std::size_t tries = 0; !client_.is_open() && tries < ports_.size(); ++tries)
      if (client_.connect("127.0.0.1", ports_[next_++ % ports_.size()], patience_)) break;
    if (!client_.is_open()) std::this_thread::sleep_for(std::chrono::milliseconds(50));
    return client_;
  }

 private:
  const std::vector<std::uint16_t>& ports_;
  std::size_t next_;
  const std::chrono::seconds patience_;
  resp::Client client_;
};

}  // namespace patina::app
