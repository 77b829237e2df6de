// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// PeerGate: keeps a node out of Raft if its data folder has been wiped or replaced by an older
// copy. Such a node has forgotten votes and entries. Together with one stale peer, it could elect a
// leader that loses committed writes (Raft dissertation, 3.8).
//
// A "boot" is one run of a node's process. A node greets each peer with its folder's id and its
// list of boots. The peer compares these with what it has seen of that node before ("witnessed"),
// persists the new boot, and admits the node. Each batch of Raft messages then carries the sender's
// durable log position, so a peer also detects a copy that was made in the middle of a boot.
//
// A peer is a "stranger" if it has another cluster id, or another folder id than the one witnessed
// here. Comparing folder ids also protects a node that has not learned its cluster's id yet.
//
// Interface:
//   gate.tick()                        sends a greeting to each peer for which one is due
//   co_await gate.answer(from, greet)  the answer to Greet
//   gate.is_open(peer)                 may this node exchange Raft messages with the peer?
//   gate.may_ask(peer, question)       is this RPC served?
//   gate.may_call(peer)                may this node send it RPCs and pings?
//   gate.boot()                        this boot's id and log position, to stamp on a batch; none
//                                      if the folder has no identity
//   gate.witness(from, id, position)   records the stamp on a peer's batch. Returns false if the
//                                      stamp is not from the boot that was witnessed here
//   gate.on_heard(from)                a node is alive: greet it, even if it is not known here yet
//   gate.save()                        persists the positions; call it every few seconds
//
// Invariants:
//   - the gate to a peer opens only after that peer has persisted this boot;
//   - no gate opens until all peers have answered, or two election timeouts have passed, because
//     the first peer to answer may be the stale one;
//   - nothing that a stranger says is stored;
//   - a peer gets no greeting until it has answered a probe (peer_probes.hpp). Peers send answers
//     to a member's known address. So a copy of a node that listens on another address never gets
//     an answer, and the cluster never records its boots;
//   - the gate to a peer whose release is too old is closed. This node stops only if the other
//     members are too few for a quorum, so that one old node cannot stop an upgraded cluster;
//   - a folder that its own cluster has refused exchanges nothing but greetings, even after a
//     restart, until every other member admits it;
//   - once a majority has admitted this node, it ignores a refusal from a peer that runs a
//     different boot from the one witnessed here.
// If a folder is replaced by an older copy, only a reachable peer that has seen a later state can
// detect that.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/identity_file.hpp>
#include <server/raftstore/peer_probes.hpp>
#include <server/raftstore/refusal.hpp>
#include <server/raftstore/store_context.hpp>

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace patina::cluster {

class PeerGate {
 public:
  using Stop = std::function<void(const NodeError&)>;

  PeerGate(const StoreContext& context, IdentityFile& identity, const NodeLog& log, Stop stop);

  void tick();
  Task<Reply> answer(NodeId from, Greet greet);
  bool is_open(NodeId peer) const;
  bool is_stranger(NodeId peer) const { return strangers_.contains(peer); }
  bool may_ask(NodeId peer, std::string_view question) const;
  bool may_call(NodeId peer);
  const PeerProbes& probes() const { return probes_; }
  void describe(NodeStatus& status) const;
  std::optional<Boot> boot() const;
  [[nodiscard]] bool witness(NodeId from, std::uint64_t boot_id, std::uint64_t log_position);
  void on_heard(NodeId from);
  void save();

 private:
  struct Peer {
    bool has_admitted = false;
    Time next_greet{};
    bool has_disowned = false;  // a stranger that has refused this node
  };

  bool is_enabled() const { return context_.config.boot_id != 0; }
  Witness* find(NodeId node) const;
  bool is_other_cluster(std::uint64_t cluster_id) const;
  Greeting::Verdict judge(NodeId from, const Greet& greet) const;
  Task<void> greet(NodeId peer);
  Task<Greeting> refuse(Greeting greeting);
  bool is_credible(NodeId peer, const Greeting& greeting) const;
  bool has_admitted(NodeId peer) const;
  // The next peer that must admit this folder to lift a stored refusal; no_node if none is left.
  NodeId first_awaited() const;
  void on_admitted(NodeId peer, const Greeting& greeting);
  void on_stranger(NodeId peer, Greeting::Verdict verdict);
  Task<void> on_refused(NodeId peer, const Greeting& greeting);

  const StoreContext& context_;
  IdentityFile& identity_;
  const NodeLog& log_;
  Stop stop_;
  std::map<NodeId, Peer> peers_;
  std::set<NodeId> strangers_;
  PeerProbes probes_{context_};
  // The end of the wait for all peers to answer; set by the first greeting.
  std::optional<Time> waits_until_;
  bool has_waited_ = false;
  bool is_refused_ = false;
  bool has_news_ = false;  // some witnessed log positions are not saved yet
};

}  // namespace patina::cluster
