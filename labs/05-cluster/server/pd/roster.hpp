// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Roster: the list of the cluster's nodes. It has the founders (the first nodes) and the nodes that
// have joined since, minus those that were removed. The placement driver's log holds the changes,
// and each node keeps a copy in its identity file.
//
// Interface:
//   roster.update()                  copies the changes that the placement driver has applied here,
//                                    and declares this node's zone if it has changed
//   roster.on_address(function)      calls `function` with the address of each node that has
//                                    joined, and of each node that joins later
//   co_await roster.join()           on a new node: asks until it is accepted or refused
//   co_await roster.answer(request)  JoinNode and RemoveNode, on the placement driver's leader
//   roster.leaving()                 the nodes that are leaving or removed; staying(): the others
//   roster.zones()                   the zone of each node
//
// The first leader of the placement driver also picks the cluster's random id (peer_gate.hpp). The
// roster only says which nodes should be members; node_changes.hpp changes the Raft groups.
// Invariants: an id is never used twice. A node may leave only if a majority of the remaining nodes
// is alive.
// Thread rule: the executor's thread.
#pragma once

#include <server/pd/map_server.hpp>
#include <server/raftstore/identity_file.hpp>
#include <server/raftstore/raft_transport.hpp>
#include <server/raftstore/store_context.hpp>

#include <functional>
#include <string>
#include <vector>

namespace patina::cluster {

// Returns the members in ascending order, including nodes that are still leaving.
std::vector<NodeId> current_nodes(const std::vector<NodeId>& founders,
                                  const std::vector<NodeRecord>& records);

class Roster {
 public:
  using OnAddress = std::function<void(NodeId, const std::string&)>;

  // `nodes` is context.config.nodes, which the roster keeps up to date.
  Roster(const StoreContext& context, std::vector<NodeId>& nodes, IdentityFile& identity,
         MapServer& pd, const RaftTransport& transport)
      : context_(context), nodes_(nodes), identity_(identity), pd_(pd), transport_(transport) {}

  void update();
  void on_address(OnAddress hear);
  bool has_joined() const { return !identity_.state().founders.empty(); }
  const std::vector<NodeRecord>& records() const { return identity_.state().records; }
  std::vector<NodeId> leaving() const;
  std::vector<NodeId> staying() const;
  bool has_leaving(const raft::Configuration& members) const;
  const Zoning& zones() const { return pd_.zones(); }

  Task<std::string> join();                                 // empty: accepted. Otherwise why not
  Task<Result<bool, mvcc::Unreachable>> remove(NodeId id);  // as Node::remove
  Task<Reply> answer(JoinNode request);
  Task<Reply> answer(RemoveNode request);

 private:
  void take(const std::vector<NodeRecord>& records);
  Task<void> declare(DeclareZone own);
  Task<void> name_cluster();
  const NodeRecord* find(NodeId id) const;
  std::string objection(const JoinNode& request) const;
  std::string objection(const RemoveNode& request) const;
  NodeList list(std::string refusal) const;

  const StoreContext& context_;
  std::vector<NodeId>& nodes_;
  IdentityFile& identity_;
  MapServer& pd_;
  const RaftTransport& transport_;
  OnAddress on_address_;
  bool is_declaring_ = false;
  bool is_naming_ = false;
};

}  // namespace patina::cluster
