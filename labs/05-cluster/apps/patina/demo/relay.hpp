// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Relay: a TCP proxy from a port on all addresses to a port on loopback. In a container, the demo
// uses it to let the laptop reach the nodes: a published port does not arrive on loopback, and a
// node without a password listens nowhere else.
//
// Interface:
//   Relay relay(Relay::Ports{.outer = 7501, .inner = 6381})   relays until it is destroyed
//   relay.is_listening()                                      false: the outer port is taken
//
// While nobody listens on the inner port, the relay closes each connection that it accepts.
// Thread rule: one thread. The relay copies the bytes on a thread of its own.
#pragma once

#include <patina/storage/posix.hpp>

#include <cstddef>
#include <cstdint>
#include <thread>

namespace patina::app {

class Relay {
 public:
  struct Ports {
    std::uint16_t outer = 0;
    std::uint16_t inner = 0;
  };
  static constexpr std::size_t connections_max = 1000;  // further connections are closed

  explicit Relay(Ports ports);
  Relay(const Relay&) = delete;
  Relay& operator=(const Relay&) = delete;
  ~Relay();

  bool is_listening() const { return thread_.joinable(); }

 private:
  storage::detail::Descriptor listener_;
  std::thread thread_;
};

}  // namespace patina::app
