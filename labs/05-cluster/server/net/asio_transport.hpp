// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// AsioTransport: frames over TCP. Two nodes have one connection for each direction: the node that
// wants to send connects.
//
// Interface:
//   AsioTransport transport(io, {"my-cluster", NodeId{1}}, log)
//   transport.listen(endpoint)       Result: where it listens (port 0 takes a free one), or why not
//   transport.know(node, endpoint)   the address of a node; may change
//   send, deliver_to                 as Transport says
//   AsioTransport(io, {"my-cluster", NodeId{1}}, log, &credentials)     connections by TLS
//
// Contract:
//   - It listens on the address that it is given, and on no other one; beyond loopback only as
//     server/net/port.hpp says.
//   - The first frame of a connection names the caller and its cluster (hello.hpp). A caller from
//     another cluster is refused, and both nodes log the reason. Neither node waits longer than
//     hello_wait until the other one has ended its handshake and said its first frame.
//   - While a node cannot be reached, frames to it wait. When the queue is full the oldest frames
//     are dropped, and all of them when an attempt to connect has failed: by then their senders
//     have given up, or will send again. The pause between two attempts doubles.
//   - A node without a known address is answered over the connection by which it called. So a
//     client needs no port of its own.
//   - With credentials both nodes have a certificate of the same authority, for "node 1 of
//     my-cluster" (access/tls.hpp). A peer with none, or with one for another node, is refused, and
//     the log says why. Without them it protects against mistakes, not against attackers.
// Needs asio without boost (Debian: libasio-dev).
// Lifetime: it may end before the io_context does. The credentials outlive it.
// Thread rule: the thread that runs the io_context.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/unexpected.hpp>
#include <patina/result.hpp>
#include <server/net/asio_link.hpp>
#include <server/net/hello.hpp>
#include <server/net/port.hpp>

#include <algorithm>
#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <sstream>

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

  static constexpr auto pause_min = std::chrono::milliseconds(20);
  static constexpr auto pause_max = std::chrono::milliseconds(2000);
  static constexpr auto hello_wait = std::chrono::seconds(5);

  AsioTransport(asio::io_context& io, Identity own, Log log,
                const access::Credentials* credentials = nullptr)
      : io_(io),
        own_(std::move(own)),
        log_(std::move(log)),
        credentials_(credentials),
        acceptor_(io),
        retry_(io) {}
  ~AsioTransport() override {
    *is_alive_ = false;
    for (auto& [id, peer] : peers_)
      if (peer.link) peer.link->let_go();
    for (const auto& [address, link] : callers_) link->let_go();
  }
  AsioTransport(const AsioTransport&) = delete;
  AsioTransport& operator=(const AsioTransport&) = delete;

  Result<Endpoint, ListenError> listen(const Endpoint& at) {
    const std::string objection =
        access::objection(access::Port::nodes, at, {credentials_ != nullptr, false});
    if (!objection.empty()) return unexpected(ListenError{asio::error::access_denied, objection});
    if (const asio::error_code error = access::open_port(acceptor_, at)) {
      const std::string why = error == asio::error::address_in_use
                                  ? "port " + std::to_string(at.port()) + " is taken already"
                                  : error.message();
      return unexpected(ListenError{error, "cannot listen on " + name_of(at) + ": " + why});
    }
    accept();
    return acceptor_.local_endpoint();
  }

  void know(NodeId node, const Endpoint& at) {
    Peer& peer = peers_[node];
    if (peer.at == at) return;
    if (peer.link) peer.link->let_go();
    peer = Peer{};
    peer.at = at;
  }

  void send(NodeId to, std::string frame) override {
    PATINA_ASSERT(frame.size() <= frame_bytes_max, "a frame has a limited size");
    if (to == own_.node) return send_to_itself(std::move(frame));
    if (const auto known = peers_.find(to); known != peers_.end()) {
      if (!known->second.link) connect(to, known->second);
      known->second.link->send(std::move(frame));
    } else if (const auto caller = guests_.find(to); caller != guests_.end()) {
      caller->second->send(std::move(frame));
    }
  }
  void deliver_to(Receiver& receiver) override { receiver_ = &receiver; }
  void reject(NodeId from, const std::string& why) override {
    AsioLink* const link = std::exchange(delivering_, nullptr);
    if (link == nullptr) return;  // the frame is this node's own
    if (callers_.contains(link))
      log_("the connection of node " + to_string(from) + " is closed: " + why);
    link->close(why);
  }

 private:
  using Clock = std::chrono::steady_clock;
  using Link = std::shared_ptr<AsioLink>;

  struct Peer {
    Endpoint at;
    Link link;  // null: nothing was sent since the last one ended
    Clock::duration pause = pause_min;
    Clock::time_point next_try{};
    std::optional<Clock::time_point> connected;
    std::string complaint;  // the log hears each only once, however many attempts fail
  };

  Link make_link(asio::ip::tcp::socket socket, access::Side side) {
    auto link = std::make_shared<AsioLink>(std::move(socket), static_cast<LinkOwner&>(*this));
    if (credentials_ != nullptr) link->tls = credentials_->begin(side);
    return link;
  }
  std::string certified(NodeId node) const {
    return access::name_of_node(to_string(node), own_.cluster);
  }

  static void wait_for_hello(const Link& link, const char* why) {
    link->timer.expires_after(hello_wait);
    link->timer.async_wait([link, why](const asio::error_code& error) {
      if (!error && link->has_owner()) link->close(why);
    });
  }

  static std::string name_of(const Endpoint& at) {
    std::ostringstream name;
    name << at;
    return name.str();
  }
  static std::string name_of(NodeId id, const Peer& peer) {
    return "node " + to_string(id) + " at " + name_of(peer.at);
  }

  void send_to_itself(std::string frame) {
    asio::post(io_, [this, is_alive = is_alive_, frame = std::move(frame)]() mutable {
      if (*is_alive && receiver_ != nullptr) receiver_->receive(own_.node, std::move(frame));
    });
  }

  // Calling ---------------------------------------------------------------------------------------

  void connect(NodeId to, Peer& peer) {
    const Link link = make_link(asio::ip::tcp::socket(io_), access::Side::caller);
    if (link->tls) link->name_wanted = certified(to);
    peer.link = link;
    link->peer = to;
    link->timer.expires_at(peer.next_try);
    link->timer.async_wait([this, link, &peer](const asio::error_code&) {
      if (!link->has_owner()) return;
      wait_for_hello(link, "it has not answered in time");  // a lost SYN is sent again late, too
      link->socket.async_connect(peer.at, [this, link, &peer](const asio::error_code& error) {
        if (!link->has_owner()) return;
        if (error) return link->close(error.message());
        peer.connected = Clock::now();
        wait_for_hello(link, "it has not answered in time");
        link->open_with(encode(Hello{protocol_version, own_, link->peer}));
      });
    });
  }

  // The first frame that comes back: why this node is refused, or nothing.
  void hear_verdict(AsioLink& link, const std::string& why) {
    if (!why.empty()) return link.close("it refuses this node: " + why);
    link.timer.cancel();
    link.standing = AsioLink::Standing::welcome;
    Peer& peer = peers_.at(link.peer);
    if (!std::exchange(peer.complaint, "").empty()) log_(name_of(link.peer, peer) + " answers");
  }

  void lost(NodeId id, Peer& peer, const std::string& why) {
    const auto now = Clock::now();
    const bool has_lasted = peer.connected && now - *peer.connected > pause_max;
    peer.link = nullptr;
    peer.connected.reset();
    peer.pause = has_lasted ? pause_min : std::min<Clock::duration>(2 * peer.pause, pause_max);
    peer.next_try = now + peer.pause;
    if (std::exchange(peer.complaint, why) != why) log_(name_of(id, peer) + ": " + why);
  }

  // Being called ----------------------------------------------------------------------------------

  void accept() {
    acceptor_.async_accept(
        [this, is_alive = is_alive_](const asio::error_code& error, asio::ip::tcp::socket socket) {
          if (!*is_alive || error == asio::error::operation_aborted) return;
          if (error) return accept_later(error);
          welcome(std::move(socket));
          accept();
        });
  }
  // Too many files are open, perhaps. At once it would be the same.
  void accept_later(const asio::error_code& error) {
    log_("cannot accept a connection: " + error.message());
    retry_.expires_after(pause_max);
    retry_.async_wait([this, is_alive = is_alive_](const asio::error_code&) {
      if (*is_alive) accept();
    });
  }

  void welcome(asio::ip::tcp::socket socket) {
    const Link link = make_link(std::move(socket), access::Side::called);
    callers_.emplace(link.get(), link);
    link->frame_limit = hello_bytes_max;
    wait_for_hello(link, "it has not said in time who it is");
    link->open();
  }

  void hear_hello(AsioLink& link, const std::string& frame) {
    const std::optional<Hello> hello = decode_hello(frame);
    std::string why = objection(hello, own_);
    if (why.empty() && link.tls && link.tls->peer() != certified(hello->caller.node))
      why = "the caller says that it is node " + to_string(hello->caller.node) +
            ", and its certificate is for \"" + link.tls->peer() + "\"";
    if (!why.empty()) {
      log_("a connection is refused: " + why);
      link.standing = AsioLink::Standing::refused;
      return link.end_with(why);
    }
    link.timer.cancel();
    link.frame_limit = frame_bytes_max;
    link.peer = hello->caller.node;
    link.standing = AsioLink::Standing::welcome;
    link.send("");
    // One that calls again has lost its last connection, even if this side has not noticed yet.
    AsioLink*& guest = guests_[link.peer];
    if (AsioLink* const before = std::exchange(guest, &link)) before->close("");
  }

  // LinkOwner -------------------------------------------------------------------------------------

  void arrived(AsioLink& link, std::string frame) override {
    if (link.standing == AsioLink::Standing::welcome) {
      delivering_ = &link;
      if (receiver_ != nullptr) receiver_->receive(link.peer, std::move(frame));
      delivering_ = nullptr;
    } else if (link.peer == NodeId{}) {
      hear_hello(link, frame);
    } else {
      hear_verdict(link, frame);
    }
  }

  void ended(AsioLink& link, const std::string& why) override {
    if (callers_.erase(&link) == 0) return lost(link.peer, peers_.at(link.peer), why);
    const auto guest = guests_.find(link.peer);
    if (guest != guests_.end() && guest->second == &link) guests_.erase(guest);
    if (!link.is_trusted())
      log_("a caller does not get in: " + why);
    else if (link.standing == AsioLink::Standing::open)
      log_("a connection has ended without a hello: " + why);
  }

  asio::io_context& io_;
  const Identity own_;
  const Log log_;
  const access::Credentials* const credentials_;  // null: nodes trust each other
  asio::ip::tcp::acceptor acceptor_;
  asio::steady_timer retry_;
  Receiver* receiver_ = nullptr;
  std::map<NodeId, Peer> peers_;        // with a known address; none ever goes
  std::map<AsioLink*, Link> callers_;   // all who have called, strangers too
  std::map<NodeId, AsioLink*> guests_;  // those of them who are welcome
  AsioLink* delivering_ = nullptr;      // by which the frame came that the receiver gets now
  const std::shared_ptr<bool> is_alive_ = std::make_shared<bool>(true);
};

}  // namespace patina::cluster
