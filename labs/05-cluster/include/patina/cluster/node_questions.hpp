// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The RPCs about nodes themselves. questions.hpp has those about regions and transactions.
//
//   Greet        tells a peer the history of the sender's data folder. The answer is a Greeting
//   JoinNode     asks the placement driver to add a node. The answer is a NodeList
//   RemoveNode   asks the placement driver to remove a node. The answer is a NodeList
//   AskOldest    asks a node for the start timestamp of its oldest open transaction. The answer is
//                mvcc::newest if there is none
//   DeclareZone  tells the placement driver a node's zone. The answer is Noted
//   AskPlacement asks the placement driver for all regions, as their leaders last described them
// Thread rule: value types.
#pragma once

#include <patina/raft/types.hpp>

#include <cstdint>
#include <string>
#include <tuple>
#include <vector>

namespace patina::cluster {

// One run of a node's process on its data folder.
struct Boot {
  std::uint64_t number = 0;        // 1, 2, ...
  std::uint64_t id = 0;            // random, since a restored folder would repeat `number`
  std::uint64_t log_position = 0;  // how far the WAL was durable in this boot
};
inline auto fields(Boot& b) { return std::tie(b.number, b.id, b.log_position); }

// What a node knows about a peer's data folder: the folder's id, and the latest Boot seen on it.
struct Witness {
  raft::NodeId node;
  std::uint64_t folder = 0;
  Boot boot;
};
inline auto fields(Witness& w) { return std::tie(w.node, w.folder, w.boot); }

struct Greet {
  std::uint64_t folder = 0;
  std::vector<Boot> boots;  // the last one is the current run
  std::vector<raft::NodeId> founders;
  std::uint64_t cluster_id = 0;  // 0: the node has not learned it yet
};
inline auto fields(Greet& g) { return std::tie(g.folder, g.boots, g.founders, g.cluster_id); }

struct Greeting {
  enum class Verdict : std::uint8_t {
    admitted,       // accepted; the peer has stored this boot on its disk
    emptied,        // the peer knows the node with another data folder
    rolled_back,    // the peer has seen a later state of this data folder
    removed,        // the node was removed from the cluster
    other_nodes,    // the two were started with different lists of nodes
    not_a_member,   // like other_nodes, but the peer's cluster is already running
    other_cluster,  // the two have different cluster ids
  };
  Verdict verdict{};
  std::vector<Witness> witnessed;
  std::uint64_t folder = 0;  // the id of the answering peer's data folder
  std::uint64_t cluster_id = 0;
};
inline auto fields(Greeting& g) { return std::tie(g.verdict, g.witnessed, g.folder, g.cluster_id); }

// A node that has joined a running cluster, or has been asked to leave. States only advance.
struct NodeRecord {
  enum class State : std::uint8_t { active, leaving, removed };
  raft::NodeId id;
  State state{};
  std::string address;  // empty for one of the cluster's initial nodes
  std::uint64_t folder = 0;
};
inline auto fields(NodeRecord& n) { return std::tie(n.id, n.state, n.address, n.folder); }

struct JoinNode {
  NodeRecord node;
  std::vector<raft::NodeId> known;  // the nodes whose addresses the joining node was given
};
inline auto fields(JoinNode& j) { return std::tie(j.node, j.known); }

struct RemoveNode {
  raft::NodeId id;
};
inline auto fields(RemoveNode& r) { return std::tie(r.id); }

struct NodeList {
  std::vector<raft::NodeId> founders;  // the nodes with which the cluster began
  std::vector<NodeRecord> records;
  std::string refusal;  // empty: the request was carried out
};
inline auto fields(NodeList& l) { return std::tie(l.founders, l.records, l.refusal); }

struct AskOldest {};
inline auto fields(AskOldest&) { return std::tuple<>(); }

struct DeclareZone {
  raft::NodeId node;
  std::string zone;       // empty if the node has no zone
  std::string preferred;  // the preferred zone for leaders; empty if there is none
  friend bool operator==(const DeclareZone&, const DeclareZone&) = default;
};
inline auto fields(DeclareZone& d) { return std::tie(d.node, d.zone, d.preferred); }

struct AskPlacement {};
inline auto fields(AskPlacement&) { return std::tuple<>(); }

}  // namespace patina::cluster
