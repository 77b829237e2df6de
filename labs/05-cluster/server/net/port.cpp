// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/net/port.hpp>

#include <sstream>

namespace patina::access {

std::string objection(Port port, const asio::ip::tcp::endpoint& at, Guard guard) {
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

asio::error_code open_port(asio::ip::tcp::acceptor& acceptor, const asio::ip::tcp::endpoint& at) {
  asio::error_code error;
  acceptor.open(at.protocol(), error);
  if (!error) acceptor.set_option(asio::socket_base::reuse_address(true), error);
  if (!error) acceptor.bind(at, error);
  if (!error) acceptor.listen(asio::socket_base::max_listen_connections, error);
  asio::error_code ignored;
  if (error) acceptor.close(ignored);
  return error;
}

std::string why_not_open(const asio::error_code& error, const asio::ip::tcp::endpoint& at,
                         const std::string& flag) {
  const std::string port = std::to_string(at.port());
  if (error == asio::error::address_in_use)
    return "port " + port + " is taken already: choose another one with " + flag;
  return "cannot listen on port " + port + ": " + error.message();
}

}  // namespace patina::access
