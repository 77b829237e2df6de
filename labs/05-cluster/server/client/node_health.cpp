// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/client/node_health.hpp>

namespace patina::cluster {

void NodeHealth::tick(const std::vector<raft::NodeId>& peers, std::uint64_t timeout_ticks) {
  timeout_ticks_ = timeout_ticks;
  for (const raft::NodeId node : peers) {
    Peer& peer = peers_[node];
    ++peer.silent_ticks;
    if (peer.goodbye_ticks > 0) --peer.goodbye_ticks;
  }
}

// A node that still sends messages, but has stopped sending goodbyes, has restarted.
void NodeHealth::on_heard(raft::NodeId node) {
  Peer& peer = peers_[node];
  peer.silent_ticks = 0;
  if (peer.goodbye_ticks + timeout_ticks_ / 2 < 3 * timeout_ticks_) peer.goodbye_ticks = 0;
}

void NodeHealth::on_boot(raft::NodeId node, std::uint64_t boot_id) {
  Peer& peer = peers_[node];
  if (peer.boot_id != 0 && peer.boot_id != boot_id) {
    ++peer.restarts;
    peer.goodbye_ticks = 0;
  }
  peer.boot_id = boot_id;
}

// A stopping node repeats its goodbye. The last goodbye stays in effect for three timeouts, which
// is long enough for every peer to notice that the node is silent.
void NodeHealth::on_goodbye(raft::NodeId node) { peers_[node].goodbye_ticks = 3 * timeout_ticks_; }

bool NodeHealth::is_down(raft::NodeId node) const {
  return is_stopping(node) || silent_ticks(node) > timeout_ticks_;
}

NodeHealth::Peer NodeHealth::of(raft::NodeId node) const {
  const auto found = peers_.find(node);
  return found == peers_.end() ? Peer() : found->second;
}

}  // namespace patina::cluster
