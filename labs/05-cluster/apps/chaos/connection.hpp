// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How the clients of the chaos test find a node, while nodes join and leave.
//
// Interface:
//   ports.set(all), ports.get()       the ports on which the members serve Redis clients
//   Connection connection(ports, first, patience)
//   connection.client()               returns a client that is connected to some node. If no node
//                                     answers, the client's is_open() is false
//   is_transient(reply)               true for no reply, or an error that a fault may cause
// Thread rule: any thread may use ClientPorts. A Connection belongs to one thread.
#pragma once

#include "demo/any_node.hpp"

#include <server/resp/client.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

namespace patina::chaos {

class ClientPorts {
 public:
  void set(std::vector<std::uint16_t> ports) {
    const std::lock_guard lock(mutex_);
    ports_ = std::move(ports);
  }
  std::vector<std::uint16_t> get() const {
    const std::lock_guard lock(mutex_);
    return ports_;
  }

 private:
  mutable std::mutex mutex_;
  std::vector<std::uint16_t> ports_;
};

class Connection {
 public:
  Connection(const ClientPorts& ports, std::size_t first, std::chrono::seconds patience)
      : source_(ports), node_(ports_, first, patience) {}
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  resp::Client& client() {
    ports_ = source_.get();
    return node_.client();
  }

 private:
  const ClientPorts& source_;
  std::vector<std::uint16_t> ports_;  // node_ holds a reference to this vector
  app::AnyNode node_;
};

inline bool is_transient(const std::optional<resp::Reply>& reply) {
  if (!reply) return true;
  return reply->is_error() &&
         (reply->text.starts_with("UNREACHABLE") || reply->text.starts_with("UNDETERMINED") ||
          reply->text.starts_with("CONFLICT"));
}

}  // namespace patina::chaos
