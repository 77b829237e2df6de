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
#include <sstream>
#include <string>
#include <utility>

namespace patina::access {

enum class Port : std::uint8_t { nodes, clients, pages };

struct Guard {
  bool has_tls = false;
  bool has_password = false;
};

inline std::string objection(Port port, const asio::ip::tcp::endpoint& at, Guard guard) {
  if (at.address().is_loopback()) return "";
  if (port == Port::pages)
    return "the HTTP port shows keys to everybody who can reach it, so it is on loopback only: "
           "127.0.0.1:PORT";
  std::ostringstream name;
  name << at;
  const std::string who = port == Port::nodes ? "nodes" : "clients";
  const std::string where = name.str() + " is not on loopback, and elsewhere " + who + " need ";
  if (!guard.has_tls)
    return where + "certificates: give --cert, --key and --authority, or use 127.0.0.1";
  if (port == Port::clients && !guard.has_password)
    return where + "a password: name the file that holds it with --password-file, or use 127.0.0.1";
  return "";
}

inline asio::error_code open_port(asio::ip::tcp::acceptor& acceptor,
                                  const asio::ip::tcp::endpoint& at) {
  asio::error_code error;
  acceptor.open(at.protocol(), error);
  if (!error) acceptor.set_option(asio::socket_base::reuse_address(true), error);
  if (!error) acceptor.bind(at, error);
  if (!error) acceptor.listen(asio::socket_base::max_listen_connections, error);
  asio::error_code ignored;
  if (error) acceptor.close(ignored);
  return error;
}

// For people; `flag` chooses another port.
inline std::string why_not_open(const asio::error_code& error, const asio::ip::tcp::endpoint& at,
                                const std::string& flag) {
  const std::string port = std::to_string(at.port());
  if (error == asio::error::address_in_use)
    return "port " + port + " is taken already: choose another one with " + flag;
  return "cannot listen on port " + port + ": " + error.message();
}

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
