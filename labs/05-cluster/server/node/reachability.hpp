// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reachability: can this node reach the voters and leaders that its clients' commands need?
//
// Interface:
//   reachability.note_outage()           tells NodeHealth if a Raft group waits for silent voters
//   co_await reachability.check_health() returns, within a second, why this node cannot serve
//                                        clients; an empty string if it can
//
// Both functions look at which nodes are silent. A node with a slow disk still sends pings, so it
// counts as reachable; only its own health check fails, while its disk hangs. A region that has
// lost its quorum does not fail the health check: the check would then fail on every node, and a
// load balancer would stop using all of them.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/store_context.hpp>

#include <string>

namespace patina::cluster {

class DiskWatch;
class MapServer;
class RaftTransport;

class Reachability {
 public:
  Reachability(const StoreContext& context, const MapServer& map_server,
               const RaftTransport& transport, const DiskWatch& disk)
      : context_(context), map_server_(map_server), transport_(transport), disk_(disk) {}

  void note_outage();
  Task<std::string> check_health();

 private:
  struct Losses {
    bool quorum = false;  // some group has no reachable quorum
    bool leader = false;  // some group has a reachable quorum, but no reachable leader
  };

  [[nodiscard]] Losses losses_here() const;
  [[nodiscard]] bool may_have_loss_elsewhere() const;

  const StoreContext& context_;
  const MapServer& map_server_;
  const RaftTransport& transport_;
  const DiskWatch& disk_;
};

}  // namespace patina::cluster
