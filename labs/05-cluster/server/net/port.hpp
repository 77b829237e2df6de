// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The ports of a node: who may reach them, and how they are opened.
//
// Interface:
//   objection(port, at, guard)       why a node does not listen at this address; empty: it does
//   open_port(acceptor, at)          listens there; an error, or none
//   co_await accept_all(acceptor, executor, serve)
//                                    a task serve(socket) for each client, until the port is closed
//
// The rule. Everybody on this machine may reach a port on loopback, so there a node needs no guard.
// Anywhere else
//   - other nodes need a certificate of the cluster's authority (tls.hpp),
//   - clients need such a certificate, and the password (password.hpp),
//   - the pages are not served at all: they show keys, and nobody has to log in.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/asio.hpp>
#include <patina/executor.hpp>
#include <patina/task.hpp>
#include <patina/timer.hpp>

#include <asio/ip/tcp.hpp>

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>

namespace patina::access {

enum class Port : std::uint8_t { nodes, clients, pages };

struct Guard {
  bool has_tls = false;
  bool has_password = false;
};

std::string objection(Port port, const asio::ip::tcp::endpoint& at, Guard guard);

asio::error_code open_port(asio::ip::tcp::acceptor& acceptor, const asio::ip::tcp::endpoint& at);

// For people; `flag` chooses another port.
std::string why_not_open(const asio::error_code& error, const asio::ip::tcp::endpoint& at,
                         const std::string& flag);

template <class Serve>
Task<void> accept_all(asio::ip::tcp::acceptor& acceptor, Executor& executor, Serve serve) {
  while (acceptor.is_open()) {
    auto socket = co_await acceptor.async_accept(as_future);
    if (socket.has_value())
      executor.spawn(serve(std::move(socket.value()))).detach();
    else if (acceptor.is_open())
      co_await sleep_for(std::chrono::milliseconds(100));  // too many files are open, perhaps
  }
}

}  // namespace patina::access
