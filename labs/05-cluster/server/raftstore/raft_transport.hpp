// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// RaftTransport: carries the Raft messages of all groups between nodes, and tracks which nodes are
// alive.
//
// Interface:
//   transport.send(messages)         batches them by receiver; a snapshot starts a transfer
//   transport.receive(from, batch)   steps each message into its group
//   transport.ping_all()             sends an empty batch to each node. Without it, two followers
//                                    would never hear from each other
//   transport.last_heard()           when each other node last sent a batch
//   transport.silent()               the nodes that have sent none for two election timeouts
//
// A batch is a sequence of items. An item is a byte (raft_message or no_such_group), the group, and
// then the message if there is one. A batch may begin with the byte `boot_stamp`, followed by the
// sender's boot id and log position (peer_gate.hpp). A batch that holds only the byte `goodbye`
// means that the sender is stopping.
//
// A node that has no replica of the group answers no_such_group to AppendEntries, and also to a
// pre-vote unless it has left that group. A leader then sends it a snapshot. A replica that knows
// no leader sends one too, with term 0. The reason: a voter that has missed the split that created
// the region has no replica, and cannot vote until it gets one.
// Invariants: a message never creates a group; only a snapshot or a split does. A node whose
// flushes lag drops new entries, which slows down their leaders.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/driver.hpp>
#include <patina/cluster/region.hpp>
#include <patina/raft/message.hpp>
#include <patina/raft/types.hpp>

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace patina::cluster {

using raft::NodeId;

class Membership;
class PeerGate;
class SnapshotSender;
struct Outgoing;
struct StoreContext;

namespace detail {
inline constexpr std::uint8_t raft_message = 0, no_such_group = 1, boot_stamp = 2;
inline constexpr std::uint8_t goodbye = 3;
}  // namespace detail

class RaftTransport {
 public:
  RaftTransport(const StoreContext& context, SnapshotSender& snapshots, Membership& membership,
                PeerGate& gate)
      : context_(context), snapshots_(snapshots), membership_(membership), gate_(gate) {}

  void send(std::vector<Outgoing> messages);
  void receive(NodeId from, const std::string& batch);
  void ping_all();

  const std::map<NodeId, Time>& last_heard() const { return last_heard_; }
  std::vector<NodeId> silent() const;
  // True for this node, and for a peer that is neither silent nor stopping.
  bool is_alive(NodeId node) const;
  // Has the peer sent Raft messages within an election timeout? A peer that this node has not
  // admitted yet sends only pings.
  bool takes_part(NodeId peer) const;

 private:
  bool lacks_replica_to_vote(GroupId group, const raft::Message& message) const;
  void on_missing_group(NodeId from, GroupId group);

  const StoreContext& context_;
  SnapshotSender& snapshots_;
  Membership& membership_;
  PeerGate& gate_;
  std::map<NodeId, Time> last_heard_;
  std::map<NodeId, Time> last_raft_batch_;
};

}  // namespace patina::cluster
