// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// State: the state of a Raft node (paper, Figure 2), which all of its rules share.
//
// A rule is a function over State, in the file named after it: election.hpp, replication.hpp, ...
// The fields here are given, because more than one rule reads them. Each task has its own struct
// for fields that only this task needs: Votes (3a), Persistence (3c), Reads (3e) and so on.
// Invariants, checked after each input (patina/raft/invariants.hpp):
//   base <= commit <= last, applied <= commit; current_term never falls; one vote a term; a
//   leader's log only grows
// Thread rule: one thread.
#pragma once

#include <patina/base/random.hpp>
#include <patina/raft/chunks.hpp>
#include <patina/raft/config.hpp>
#include <patina/raft/inflights.hpp>
#include <patina/raft/leases.hpp>
#include <patina/raft/log.hpp>
#include <patina/raft/members.hpp>
#include <patina/raft/persistence.hpp>
#include <patina/raft/reads.hpp>
#include <patina/raft/ready.hpp>
#include <patina/raft/votes.hpp>
#include <patina/raft/writes.hpp>

#include <algorithm>
#include <vector>

namespace patina::raft {

// What a leader knows about another node.
struct Peer {
  NodeId id;
  Index match_index;        // the highest entry known to be in its log (paper: matchIndex[])
  Index next_index{1};      // the next one to send (paper: nextIndex[])
  Index commit_sent;        // the highest commit_index that was sent to it
  bool is_probing = false;  // it has refused: a message is trying whether next_index fits (3b)
  Ticks heard_at = 0;       // State::now when it last answered
  std::uint64_t round_heard = 0;  // the highest round that it has echoed (3e)
  std::uint64_t session = 0;      // identifies its current membership (3f)
  Inflights inflights;            // messages to it without an answer (3g)
  bool is_confirmed = false;      // it has agreed to all entries before next_index (3g)
  ChunksOut chunks;               // the snapshot that it gets in pieces (3h)
};

struct Outbox {
  std::vector<Message> now;
  std::vector<Message> after_persist;  // 3c
};

// How often the rules have called append_to_log and truncate_log. Only tests read the counts.
struct DoorCalls {
  std::uint64_t appends = 0;
  std::uint64_t truncations = 0;
};

struct State {
  explicit State(const Config& set_up)
      : config(set_up),
        random(base::Random::stream(set_up.seed, "raft/" + to_string(set_up.id))),
        configuration(set_up.configuration) {}

  NodeId id() const { return config.id; }
  const Features& features() const { return config.features; }
  // Null for this node itself, and for nodes that are not peers. Meaningful only if role is leader.
  Peer* peer(NodeId node) { return find(peers, node); }
  const Peer* peer(NodeId node) const { return find(peers, node); }

  Config config;
  base::Random random;  // for the election time-outs

  // Persistent (Figure 2): must be on disk before the node answers; see 3c.
  Term current_term;
  NodeId voted_for;
  Log log;
  SnapshotPtr snapshot;  // the newest one; the log begins there. Null before the first

  // Volatile.
  Role role = Role::follower;
  NodeId leader;  // of current_term, if known
  Index commit_index;
  Index handed_index;           // ready() has given the entries up to here to the host
  Index applied_index;          // the host has applied the entries up to here
  Configuration configuration;  // the one in use

  // Time, in ticks.
  Ticks now = 0;
  Ticks election_elapsed_ticks = 0;   // ticks since the wait was restarted
  Ticks election_timeout_ticks = 0;   // drawn anew for each wait; 0: not drawn yet
  Ticks heartbeat_elapsed_ticks = 0;  // for a leader
  Ticks heard_leader_at = 0;  // State::now at the last message from a leader

  // For a leader: all other nodes of the configuration, ascending.
  std::vector<Peer> peers;
  std::uint64_t round = 1;        // sent with each append_entries, and echoed (3e)
  std::uint64_t heard_round = 0;  // for a follower: the round to echo

  DoorCalls door_calls;
  Outbox outbox;
  std::vector<ReadState> answered_reads;  // part of the next Ready (3e)

  Votes votes;              // 3a
  Persistence persistence;  // 3c
  Reads reads;              // 3e
  Members members;          // 3f
  Writes writes;            // 3h
  ChunksIn chunks;          // 3h
  Lease lease;              // 3i

  std::uint64_t heard_session = 0;      // for a follower: the session to echo (3f)
  std::uint64_t uncommitted_bytes = 0;  // for a leader: uncommitted data in its log (3g)
  NodeId transfer_to;                   // for a leader: the successor, or no_node (3i)
  Ticks transfer_began_at = 0;          // State::now at the beginning of the transfer
  bool is_transfer_sent = false;        // was the successor asked to stand? (3i)
  bool is_asked_to_lead = false;        // its leader asked it to stand for election (3i)

 private:
  template <class Peers>
  static auto find(Peers& peers, NodeId node) -> decltype(peers.data()) {
    // There are few peers, so a plain loop is faster than a binary search or std::find_if.
    for (auto& peer : peers)
      if (peer.id == node) return &peer;
    return nullptr;
  }
};

}  // namespace patina::raft
