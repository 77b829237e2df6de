// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "relay.hpp"

#include <array>
#include <cerrno>
#include <string>
#include <utility>
#include <vector>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

namespace patina::app {
namespace {

// One of the two sockets of a relayed connection.
struct RelayEnd {
  storage::detail::Descriptor socket;
  std::string unsent = {};  // read from this socket, and not yet written to the other one
  bool has_ended = false;   // nothing more is read from this socket

  bool wants_input() const { return !has_ended && unsent.empty(); }
};
using RelayedConnection = std::array<RelayEnd, 2>;

sockaddr_in ipv4_address(in_addr_t host, std::uint16_t port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(host);
  address.sin_port = htons(port);
  return address;
}

void enable_option(const storage::detail::Descriptor& socket, int level, int option) {
  const int yes = 1;
  ::setsockopt(socket.get(), level, option, &yes, sizeof yes);
}

// poll() reports a hang-up even if no event is asked for, so an idle socket is left out.
pollfd awaited_events(const RelayEnd& end, const RelayEnd& other) {
  const int events = (end.wants_input() ? POLLIN : 0) | (other.unsent.empty() ? 0 : POLLOUT);
  return {events != 0 ? end.socket.get() : -1, static_cast<short>(events), 0};
}

// Moves what can be moved without blocking. It reads only when all earlier bytes are written, so a
// slow reader slows the writer down (backpressure).
void relay_bytes(RelayEnd& source, const RelayEnd& target) {
  if (source.wants_input()) {
    std::array<char, 65536> buffer;
    const ssize_t size = ::recv(source.socket.get(), buffer.data(), buffer.size(), MSG_DONTWAIT);
    if (size > 0) source.unsent.assign(buffer.data(), static_cast<std::size_t>(size));
    source.has_ended = size == 0 || (size < 0 && errno != EAGAIN);
    if (source.has_ended) ::shutdown(target.socket.get(), SHUT_WR);
  }
  if (source.unsent.empty()) return;
  const ssize_t sent = ::send(target.socket.get(), source.unsent.data(), source.unsent.size(),
                              MSG_DONTWAIT | MSG_NOSIGNAL);
  if (sent >= 0) {
    source.unsent.erase(0, static_cast<std::size_t>(sent));
  } else if (errno != EAGAIN) {
    source.unsent.clear();
    source.has_ended = true;
  }
}

void accept_relayed(int listener, std::uint16_t port, std::vector<RelayedConnection>& connections) {
  storage::detail::Descriptor client(::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC));
  if (client.get() < 0 || connections.size() >= Relay::connections_max) return;
  storage::detail::Descriptor node(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const sockaddr_in at = ipv4_address(INADDR_LOOPBACK, port);
  if (::connect(node.get(), reinterpret_cast<const sockaddr*>(&at), sizeof at) != 0) return;
  enable_option(client, IPPROTO_TCP, TCP_NODELAY);
  enable_option(node, IPPROTO_TCP, TCP_NODELAY);
  connections.push_back({RelayEnd{std::move(client)}, RelayEnd{std::move(node)}});
}

// Returns when the listener is shut down.
void relay_connections(int listener, std::uint16_t port) {
  std::vector<RelayedConnection> connections;
  while (true) {
    std::vector<pollfd> events = {{listener, POLLIN, 0}};
    for (const auto& [client, node] : connections)
      events.insert(events.end(), {awaited_events(client, node), awaited_events(node, client)});
    if (::poll(events.data(), events.size(), -1) < 0) continue;
    if ((events[0].revents & POLLHUP) != 0) return;
    for (std::size_t i = 0; i < connections.size(); ++i) {
      if (events[2 * i + 1].revents == 0 && events[2 * i + 2].revents == 0) continue;
      relay_bytes(connections[i][0], connections[i][1]);
      relay_bytes(connections[i][1], connections[i][0]);
    }
    std::erase_if(connections,
                  [](const auto& ends) { return ends[0].has_ended && ends[1].has_ended; });
    if (events[0].revents != 0) accept_relayed(listener, port, connections);
  }
}

}  // namespace

Relay::Relay(Ports ports)
    : listener_(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)) {
  enable_option(listener_, SOL_SOCKET, SO_REUSEADDR);
  const sockaddr_in at = ipv4_address(INADDR_ANY, ports.outer);
  if (::bind(listener_.get(), reinterpret_cast<const sockaddr*>(&at), sizeof at) == 0 &&
      ::listen(listener_.get(), SOMAXCONN) == 0)
    thread_ = std::thread(relay_connections, listener_.get(), ports.inner);
}

Relay::~Relay() {
  ::shutdown(listener_.get(), SHUT_RDWR);
  if (thread_.joinable()) thread_.join();
}

}  // namespace patina::app
