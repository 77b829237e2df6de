// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// PublishedPorts: the ports at which the user reaches the demo's nodes. Usually these are the
// nodes' own ports. When ./grade runs the demo in a container, it publishes a range of ports on the
// laptop's loopback, and sets PATINA_DEMO_PORTS to the base of that range. The demo then relays
// base + N to the Redis port of node N, and base + 10 + N to its HTTP port.
//
// Interface:
//   PublishedPorts ports(nodes)
//   ports.relay_new_nodes()                  false: that has failed, and stderr says why
//   ports.are_reachable()                    false in a container that has published no ports
//   ports.redis_port(node), http_port(node)
// Lifetime: `nodes` outlives this object.
// Thread rule: one thread.
#pragma once

#include "cli/addresses.hpp"
#include "processes.hpp"
#include "relay.hpp"

#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <list>

namespace patina::app {

class PublishedPorts {
 public:
  explicit PublishedPorts(const Processes& nodes) : nodes_(nodes) {}

  bool relay_new_nodes() {
    if (variable_ == nullptr) return true;
    if (base_ < 1 || base_ > base_max) {
      std::cerr << "PATINA_DEMO_PORTS must be a number from 1 to " << base_max << ", or unset\n";
      return false;
    }
    while (relayed_count_ < nodes_.count()) {
      const int node = ++relayed_count_;
      if (!relay({redis_port(node), nodes_.redis_port(node)}) ||
          !relay({http_port(node), nodes_.http_port(node)}))
        return false;
    }
    return true;
  }

  bool are_reachable() const {
    return variable_ != nullptr || std::getenv("PATINA_HOST_ROOT") == nullptr;
  }
  std::uint16_t redis_port(int node) const {
    return variable_ != nullptr ? above_base(node) : nodes_.redis_port(node);
  }
  std::uint16_t http_port(int node) const {
    return variable_ != nullptr ? above_base(http_offset + node) : nodes_.http_port(node);
  }

 private:
  static constexpr int http_offset = 10;
  static constexpr int base_max = 65536 - 2 * http_offset;

  std::uint16_t above_base(int offset) const { return static_cast<std::uint16_t>(base_ + offset); }

  bool relay(Relay::Ports ports) {
    if (relays_.emplace_back(ports).is_listening()) return true;
    std::cerr << "cannot listen on port " << ports.outer
              << ": end the program that uses it, and start the demo again\n";
    return false;
  }

  const Processes& nodes_;
  const char* const variable_ = std::getenv("PATINA_DEMO_PORTS");
  const int base_ = variable_ != nullptr ? read_number<int>(variable_).value_or(0) : 0;
  int relayed_count_ = 0;
  std::list<Relay> relays_;
};

}  // namespace patina::app
