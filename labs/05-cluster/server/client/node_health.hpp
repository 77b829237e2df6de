// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NodeHealth: the failure detector. It says which other nodes are not worth waiting for.
//
// Interface:
//   health.tick(peers, timeout)   advances the detector by one tick. Until the first tick, no node
//                                 counts as down
//   health.on_heard(node), on_boot(node, id), on_goodbye(node)   news from that node
//   health.is_down(node)          it is stopping, or has been silent for `timeout` ticks
//   health.restarts(node)         how often the node has restarted. When this number changes, the
//                                 RPCs in flight to that node are lost
//   health.on_outage(now), last_outage()
//                                 record and return the last time at which a Raft group waited for
//                                 unreachable voters
//
// It counts ticks, not time, so that a node that was paused does not consider the others dead.
// Invariants: its answers affect only speed, never safety. Thread rule: the executor's thread.
#pragma once

#include <patina/async/driver.hpp>
#include <patina/raft/types.hpp>

#include <cstdint>
#include <map>
#include <vector>

namespace patina::cluster {

class NodeHealth {
 public:
  void tick(const std::vector<raft::NodeId>& peers, std::uint64_t timeout_ticks);
  void on_heard(raft::NodeId node);
  void on_boot(raft::NodeId node, std::uint64_t boot_id);
  void on_goodbye(raft::NodeId node);
  void on_outage(Time now) { last_outage_ = now; }

  [[nodiscard]] bool is_down(raft::NodeId node) const;
  [[nodiscard]] bool is_stopping(raft::NodeId node) const { return of(node).goodbye_ticks > 0; }
  [[nodiscard]] std::uint64_t silent_ticks(raft::NodeId node) const {
    return of(node).silent_ticks;
  }
  [[nodiscard]] std::uint64_t restarts(raft::NodeId node) const { return of(node).restarts; }
  [[nodiscard]] Time last_outage() const { return last_outage_; }

 private:
  struct Peer {
    std::uint64_t silent_ticks = 0;
    std::uint64_t goodbye_ticks = 0;  // ticks for which the peer still counts as stopping
    std::uint64_t boot_id = 0;
    std::uint64_t restarts = 0;
  };

  [[nodiscard]] Peer of(raft::NodeId node) const;

  std::map<raft::NodeId, Peer> peers_;
  std::uint64_t timeout_ticks_ = 0;
  Time last_outage_{};
};

}  // namespace patina::cluster
