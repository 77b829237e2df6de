// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The clients of a walk. The walk's steps decide when they send requests, and this class enforces
// the rules of design.hpp: each client has one open request at a time, a cas is never abandoned,
// and a get or a put is resent only after a redirect.
// Thread rule: one thread.
#pragma once

#include <map>

#include "history.hpp"
#include "payloads.hpp"
#include "walk_network.hpp"

namespace testkit::store {

class WalkClients {
 public:
  // A WalkStep can name only 15 actors, and up to five of them are nodes.
  static constexpr std::uint32_t count = 10;

  WalkClients(sim::Run& run, WalkNetwork& network, std::uint32_t nodes);

  bool allows(const WalkStep& step) const;
  void ask(const WalkStep& step);  // REQUIRES: allows(step)
  void receive(sim::ActorId from, const ClientPayload& answer);

  const Request* open_request(sim::ActorId client) const;  // null if the client is idle
  bool has_open_cas(sim::ActorId client) const;
  void expect_linearizable() const;

 private:
  struct Client {
    Request request;
    std::uint32_t call = 0;  // the request's number in the history, or 0 if it is closed
    sim::ActorId node = 0;   // the node to which the request was last sent
  };

  void begin_request(Client& client, const WalkStep& step);
  void send_request(Client& client, sim::ActorId node);
  void complete(Client& client, const Reply& reply);

  sim::Run& run_;
  WalkNetwork& network_;
  const std::uint32_t nodes_;
  std::array<Client, count> clients_;
  linearizable::KvHistory history_;
  std::map<std::string, std::string> last_seen_;
  std::map<std::string, std::string> last_tried_;
};

}  // namespace testkit::store
