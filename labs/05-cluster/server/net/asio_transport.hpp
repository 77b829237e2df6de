// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// AsioTransport: frames over TCP. Two nodes have one connection for each direction: the node that
// wants to send connects.
//
// Interface:
//   AsioTransport transport(io, {"my-cluster", NodeId{1}}, log)
//   transport.listen(endpoint)       Result: where it listens (port 0 takes a free one), or why not
//   transport.know(node, endpoint)   the address of a node; may change
//   transport.know(node, "db2:7001") the same as text. A host name is resolved for each attempt to
//                                    connect, off the loop, and all of its addresses are tried
//   transport.limit_strangers(n)     callers beyond one for each known node; the oldest gives way
//   send, deliver_to                 as Transport says
//   AsioTransport(io, {"my-cluster", NodeId{1}}, log, &credentials)     connections by TLS
//
// Contract:
//   - It listens on the address that it is given, and on no other one. It listens and connects
//     beyond loopback only as server/net/port.hpp says, whatever a host name resolves to.
//   - The first frame of a connection names the caller and its cluster (hello.hpp). A caller from
//     another cluster is refused, and both nodes log the reason. Neither node waits longer than
//     hello_wait until the other one has ended its handshake and said its first frame.
//   - While a node cannot be reached, frames to it wait. When the queue is full the oldest frames
//     are dropped, and all of them when an attempt to connect has failed: by then their senders
//     have given up, or will send again. The pause between two attempts doubles, and ends at once
//     when the node calls in.
//   - A node without a known address is answered over the connection by which it called. So a
//     client needs no port of its own.
//   - With credentials both nodes have a certificate of the same authority, for "node 1 of
//     my-cluster" (access/tls.hpp). A peer with none, or with one for another node, is refused, and
//     the log says why. Without them it protects against mistakes, not against attackers.
// Needs asio without boost (Debian: libasio-dev).
// Lifetime: it may end before the io_context does. The credentials outlive it.
// Thread rule: the thread that runs the io_context.
#pragma once

#include <patina/base/unexpected.hpp>
#include <patina/result.hpp>
#include <server/net/asio_address.hpp>
#include <server/net/asio_link.hpp>
#include <server/net/asio_resolver.hpp>
#include <server/net/hello.hpp>
#include <server/net/port.hpp>
#include <server/net/rate_limit.hpp>

#include <chrono>
#include <functional>
#include <map>
#include <optional>

namespace patina::cluster {

// Why a node does not listen. `what` is for people: "cannot listen on ...: port 7001 is taken".
struct ListenError {
  asio::error_code code;
  std::string what;
};

class AsioTransport final : public Transport, private LinkOwner {
 public:
  using Endpoint = asio::ip::tcp::endpoint;
  using Log = std::function<void(const std::string& sentence)>;
  using Resolver =
      std::function<void(const access::Address&, std::function<void(access::Resolved)>)>;

  static constexpr auto pause_min = std::chrono::milliseconds(20);
  static constexpr auto pause_max = std::chrono::milliseconds(2000);
  static constexpr auto hello_wait = std::chrono::seconds(5);

  AsioTransport(asio::io_context& io, Identity own, Log log,
                const access::Credentials* credentials = nullptr);
  ~AsioTransport() override;
  AsioTransport(const AsioTransport&) = delete;
  AsioTransport& operator=(const AsioTransport&) = delete;

  Result<Endpoint, ListenError> listen(const Endpoint& at);

  void know(NodeId node, const Endpoint& at);
  void know(NodeId node, std::string address);
  void limit_strangers(std::size_t count) { strangers_max_ = count; }
  void resolve_with(Resolver resolver) { resolve_ = std::move(resolver); }  // not the system's

  void send(NodeId to, std::string frame) override;
  void deliver_to(Receiver& receiver) override { receiver_ = &receiver; }
  void reject(NodeId from, const std::string& why) override;

 private:
  using Clock = std::chrono::steady_clock;
  using Link = std::shared_ptr<AsioLink>;

  struct Peer {
    std::string address;
    Link link;  // null: nothing was sent since the last one ended
    Clock::duration pause = pause_min;
    Clock::time_point next_try{};
    bool is_pausing = false;   // the link waits for next_try
    std::size_t failures = 0;  // each attempt starts with another of a name's addresses
    std::optional<Clock::time_point> connected;
    std::string complaint;  // the log hears each only once, however many attempts fail
  };

  Link make_link(asio::ip::tcp::socket socket, access::Side side);
  std::string certified(NodeId node) const;
  static void wait_for_hello(const Link& link, const char* why);
  static std::string name_of(const Endpoint& at);
  static std::string name_of(NodeId id, const Peer& peer);
  void send_to_itself(std::string frame);

  // Calling ---------------------------------------------------------------------------------------

  void connect(NodeId to, Peer& peer);
  void resolve(const Link& link);
  void dial(const Link& link, access::Resolved found);
  void end_pause(NodeId id);
  void hear_verdict(AsioLink& link, const std::string& why);
  void lost(NodeId id, Peer& peer, const std::string& why);

  // Being called ----------------------------------------------------------------------------------

  void accept();
  void accept_later(const asio::error_code& error);
  void welcome(asio::ip::tcp::socket socket);
  void drop_oldest_stranger();
  void hear_hello(AsioLink& link, const std::string& frame);
  void log_stranger(const std::string& sentence);

  // LinkOwner -------------------------------------------------------------------------------------

  void arrived(AsioLink& link, std::string frame) override;
  void ended(AsioLink& link, const std::string& why) override;

  asio::io_context& io_;
  const Identity own_;
  const Log log_;
  const access::Credentials* const credentials_;  // null: nodes trust each other
  asio::ip::tcp::acceptor acceptor_;
  asio::steady_timer retry_;
  access::ThreadResolver resolver_;
  Resolver resolve_;  // empty: resolver_ does it
  access::RateLimit strangers_{10};
  std::size_t strangers_max_ = SIZE_MAX / 2;
  Receiver* receiver_ = nullptr;
  std::map<NodeId, Peer> peers_;        // with a known address; none ever goes
  std::map<AsioLink*, Link> callers_;   // all who have called, strangers too
  std::map<NodeId, AsioLink*> guests_;  // those of them who are welcome
  AsioLink* delivering_ = nullptr;      // by which the frame came that the receiver gets now
  const std::shared_ptr<bool> is_alive_ = std::make_shared<bool>(true);
};

}  // namespace patina::cluster
