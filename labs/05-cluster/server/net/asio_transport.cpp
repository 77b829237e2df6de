// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/net/asio_transport.hpp>

#include <patina/base/assert.hpp>

#include <asio/connect.hpp>
#include <asio/post.hpp>

#include <algorithm>
#include <sstream>

namespace patina::cluster {

AsioTransport::AsioTransport(asio::io_context& io, Identity own, Log log,
                             const access::Credentials* credentials)
    : io_(io),
      own_(std::move(own)),
      log_(std::move(log)),
      credentials_(credentials),
      acceptor_(io),
      retry_(io),
      resolver_(io) {}

AsioTransport::~AsioTransport() {
  *is_alive_ = false;
  for (auto& [id, peer] : peers_)
    if (peer.link) peer.link->let_go();
  for (const auto& [address, link] : callers_) link->let_go();
}

Result<AsioTransport::Endpoint, ListenError> AsioTransport::listen(const Endpoint& at) {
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

void AsioTransport::know(NodeId node, const Endpoint& at) { know(node, name_of(at)); }

void AsioTransport::know(NodeId node, std::string address) {
  Peer& peer = peers_[node];
  if (peer.address == address) return;
  if (peer.link) peer.link->let_go();
  peer = Peer{};
  peer.address = std::move(address);
}

void AsioTransport::send(NodeId to, std::string frame) {
  PATINA_ASSERT(frame.size() <= frame_bytes_max, "a frame has a limited size");
  if (to == own_.node) return send_to_itself(std::move(frame));
  if (const auto known = peers_.find(to); known != peers_.end()) {
    if (!known->second.link) connect(to, known->second);
    known->second.link->send(std::move(frame));
  } else if (const auto caller = guests_.find(to); caller != guests_.end()) {
    caller->second->send(std::move(frame));
  }
}

void AsioTransport::reject(NodeId from, const std::string& why) {
  AsioLink* const link = std::exchange(delivering_, nullptr);
  if (link == nullptr) return;  // this node sent the frame to itself
  if (callers_.contains(link))
    log_("the connection of node " + to_string(from) + " is closed: " + why);
  link->close(why);
}

AsioTransport::Link AsioTransport::make_link(asio::ip::tcp::socket socket, access::Side side) {
  auto link = std::make_shared<AsioLink>(std::move(socket), static_cast<LinkOwner&>(*this));
  if (credentials_ != nullptr) link->tls = credentials_->begin(side);
  return link;
}

std::string AsioTransport::certified(NodeId node) const {
  return access::name_of_node(to_string(node), own_.cluster);
}

void AsioTransport::wait_for_hello(const Link& link, const char* why) {
  link->timer.expires_after(hello_wait);
  link->timer.async_wait([link, why](const asio::error_code& error) {
    if (!error && link->has_owner()) link->close(why);
  });
}

std::string AsioTransport::name_of(const Endpoint& at) {
  std::ostringstream name;
  name << at;
  return name.str();
}

std::string AsioTransport::name_of(NodeId id, const Peer& peer) {
  return "node " + to_string(id) + " at " + peer.address;
}

void AsioTransport::send_to_itself(std::string frame) {
  asio::post(io_, [this, is_alive = is_alive_, frame = std::move(frame)]() mutable {
    if (*is_alive && receiver_ != nullptr) receiver_->receive(own_.node, std::move(frame));
  });
}

void AsioTransport::connect(NodeId to, Peer& peer) {
  const Link link = make_link(asio::ip::tcp::socket(io_), access::Side::caller);
  if (link->tls) link->name_wanted = certified(to);
  peer.link = link;
  link->peer = to;
  peer.is_pausing = true;
  link->timer.expires_at(peer.next_try);
  link->timer.async_wait([this, link, &peer](const asio::error_code&) {
    if (!link->has_owner()) return;
    peer.is_pausing = false;
    resolve(link);
  });
}

// The lookup has no timeout here: it cannot be cancelled, so retries would only pile up threads.
void AsioTransport::resolve(const Link& link) {
  const auto address = access::parse_address(peers_.at(link->peer).address);
  if (!address) return link->close("an address is HOST:PORT, as in 127.0.0.1:7001");
  if (const auto endpoint = address->endpoint()) return dial(link, std::vector{*endpoint});
  const auto done = [this, link](access::Resolved found) {
    if (link->has_owner()) dial(link, std::move(found));
  };
  if (resolve_) return resolve_(*address, done);
  resolver_.resolve(*address, done);
}

void AsioTransport::dial(const Link& link, access::Resolved found) {
  if (!found.has_value()) return link->close(found.error());
  std::vector<Endpoint>& endpoints = found.value();
  for (const Endpoint& at : endpoints) {
    const std::string why =
        access::objection(access::Port::nodes, at, {credentials_ != nullptr, false});
    if (!why.empty()) return link->close(why);
  }
  // An address that never answers uses up the whole attempt's time. So each retry starts with the
  // next address in the list.
  Peer& peer = peers_.at(link->peer);
  const auto first = static_cast<std::ptrdiff_t>(peer.failures % endpoints.size());
  std::rotate(endpoints.begin(), endpoints.begin() + first, endpoints.end());
  // The timeout also covers connect(), because TCP resends a lost SYN only slowly.
  wait_for_hello(link, "it has not answered in time");
  asio::async_connect(link->socket, endpoints,
                      [this, link, &peer](const asio::error_code& error, const Endpoint&) {
                        if (!link->has_owner()) return;
                        if (error) return link->close(error.message());
                        peer.connected = Clock::now();
                        wait_for_hello(link, "it has not answered in time");
                        link->open_with(encode(Hello{protocol_version, own_, link->peer}));
                      });
}

void AsioTransport::end_pause(NodeId id) {
  const auto known = peers_.find(id);
  if (known == peers_.end()) return;
  Peer& peer = known->second;
  peer.next_try = {};
  if (peer.link && peer.is_pausing) peer.link->timer.cancel();
}

// Handles the peer's reply to the hello: the reason why it refuses this node, or an empty frame if
// it accepts.
void AsioTransport::hear_verdict(AsioLink& link, const std::string& why) {
  if (!why.empty()) return link.close("it refuses this node: " + why);
  link.timer.cancel();
  link.standing = AsioLink::Standing::welcome;
  Peer& peer = peers_.at(link.peer);
  if (!std::exchange(peer.complaint, "").empty()) log_(name_of(link.peer, peer) + " answers");
}

void AsioTransport::lost(NodeId id, Peer& peer, const std::string& why) {
  const auto now = Clock::now();
  const bool has_lasted = peer.connected && now - *peer.connected > pause_max;
  peer.link = nullptr;
  if (!peer.connected) ++peer.failures;
  peer.connected.reset();
  peer.pause = has_lasted ? pause_min : std::min<Clock::duration>(2 * peer.pause, pause_max);
  peer.next_try = now + peer.pause;
  if (std::exchange(peer.complaint, why) != why) log_(name_of(id, peer) + ": " + why);
}

void AsioTransport::accept() {
  acceptor_.async_accept(
      [this, is_alive = is_alive_](const asio::error_code& error, asio::ip::tcp::socket socket) {
        if (!*is_alive || error == asio::error::operation_aborted) return;
        if (error) return accept_later(error);
        welcome(std::move(socket));
        accept();
      });
}

// Retries after a pause. The likely cause is too many open files, so an immediate retry would fail
// too.
void AsioTransport::accept_later(const asio::error_code& error) {
  log_("cannot accept a connection: " + error.message());
  retry_.expires_after(pause_max);
  retry_.async_wait([this, is_alive = is_alive_](const asio::error_code&) {
    if (*is_alive) accept();
  });
}

void AsioTransport::drop_oldest_stranger() {
  Link oldest;
  for (const auto& [address, link] : callers_) {
    const auto guest = guests_.find(link->peer);
    if (guest != guests_.end() && guest->second == address && peers_.contains(link->peer)) continue;
    if (!oldest || link->timer.expiry() < oldest->timer.expiry()) oldest = link;
  }
  if (oldest) oldest->close("too many connections are open");
}

void AsioTransport::welcome(asio::ip::tcp::socket socket) {
  if (callers_.size() >= peers_.size() + strangers_max_) drop_oldest_stranger();
  const Link link = make_link(std::move(socket), access::Side::called);
  callers_.emplace(link.get(), link);
  link->frame_limit = hello_bytes_max;
  wait_for_hello(link, "it has not said in time who it is");
  link->open();
}

void AsioTransport::hear_hello(AsioLink& link, const std::string& frame) {
  const std::optional<Hello> hello = decode_hello(frame);
  std::string why = objection(hello, own_);
  if (why.empty() && link.tls && link.tls->peer() != certified(hello->caller.node))
    why = "the caller says that it is node " + to_string(hello->caller.node) +
          ", and its certificate is for \"" + link.tls->peer() + "\"";
  if (!why.empty()) {
    log_stranger("a connection is refused: " + why);
    link.standing = AsioLink::Standing::refused;
    return link.end_with(why);
  }
  link.timer.cancel();
  link.frame_limit = frame_bytes_max;
  link.peer = hello->caller.node;
  link.standing = AsioLink::Standing::welcome;
  link.send("");
  // A node that connects again has usually lost its old connection, even if this side has not
  // noticed yet. But the new connection may also come from a second process that uses a member's
  // id. So a member's old connection is closed only if nothing more arrives on it.
  AsioLink* const before = std::exchange(guests_[link.peer], &link);
  if (before != nullptr && peers_.contains(link.peer))
    wait_for_hello(callers_.at(before), "");
  else if (before != nullptr)
    before->close("");
  end_pause(link.peer);
}

void AsioTransport::log_stranger(const std::string& sentence) {
  if (strangers_.admits(Clock::now())) log_(sentence);
}

void AsioTransport::arrived(AsioLink& link, std::string frame) {
  if (link.standing == AsioLink::Standing::welcome) {
    link.timer.cancel();
    delivering_ = &link;
    if (receiver_ != nullptr) receiver_->receive(link.peer, std::move(frame));
    delivering_ = nullptr;
  } else if (link.peer == NodeId{}) {
    hear_hello(link, frame);
  } else {
    hear_verdict(link, frame);
  }
}

void AsioTransport::ended(AsioLink& link, const std::string& why) {
  if (callers_.erase(&link) == 0) return lost(link.peer, peers_.at(link.peer), why);
  const auto guest = guests_.find(link.peer);
  if (guest != guests_.end() && guest->second == &link) guests_.erase(guest);
  if (!link.is_trusted())
    log_stranger("a caller does not get in: " + why);
  else if (link.standing == AsioLink::Standing::open)
    log_stranger("a connection has ended without a hello: " + why);
}

}  // namespace patina::cluster
