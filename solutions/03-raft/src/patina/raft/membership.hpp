// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3f: the members of the cluster, and how they change while it works (paper, section 6;
// thesis, chapter 4).
//
// Interface:
//   request_change(state, wanted)             a host asks for other voters or learners; role is
//                                             leader
//   on_configuration_appended(state, entry)   the log has a new configuration entry
//   on_log_truncated(state)                   the end of the log was removed
//   on_configuration_restored(state)          the log was read from disk, or a snapshot has
//                                             replaced it
//   on_committed(state)                       commit_index of a leader has moved
//   stamp_session, is_of_this_session         does an answer belong to the current membership?
//   may_stand(state)                          may this node stand for election after its wait?
//
// Each node uses a configuration (State::configuration) as soon as its entry is in the log,
// committed or not. If that entry is removed, the node uses the previous configuration again. After
// a restart it uses the last one in the log. If the log has none, it uses the snapshot's, otherwise
// that of Config: configuration_at() of doors.hpp. Removing other entries must not cost a search.
//
// A change. `wanted` has no old_voters. It is refused, or its entry of current_term is appended and
// sent at once, and the result is the place of this entry:
//   invalid   it names old_voters, or no voters; a list is not strictly ascending, or names
//             no_node; a node is voter and learner; or nothing changes
//   busy      a configuration is not committed yet, or the current one is joint; or no entry of
//             current_term is committed yet. That is Ongaro's fix for single-server changes
//             (raft-dev, 2015). Joint consensus is safe without it, but we ask for it too
// If both apply, either will do. Asking for the result of the running change may count as invalid.
// A result is a Proposed (ready.hpp): {index, index, current_term} for the appended entry, or for
// example {{}, {}, {}, Refusal::busy}. (refused() of raft.hpp is not visible here; don't copy it.)
// If the voters differ, this entry is joint: voters and learners as wanted, and old_voters as in
// the current configuration. A voter that becomes a learner is in both lists meanwhile, and still
// votes. As soon as the joint entry is committed, the current leader appends the wanted
// configuration without old_voters, even if another leader began the change. So a new leader first
// commits its no-op. If only learners differ, one entry is enough: learners count in no majority,
// so the majorities stay the same.
//
// The peers of a leader are the other nodes of the current configuration, from the moment it is
// used. The leader keeps what it knows about old peers. For a new peer it first assumes that the
// peer's log equals its own up to the new entry, and that it was heard just now; so the new entry
// is the first one to send. A removed peer gets no more messages.
//
// A leader that is no longer a voter goes on leading, without counting itself, until the entry that
// removed it is committed. Then it sends the new commit_index to all others, and becomes a follower
// without a leader (become_follower). A voter that an entry removes, or makes a learner, still
// stands for election until it knows that the entry is committed, because perhaps only its log has
// this entry (thesis, 4.2.2). Otherwise only voters stand, of either list of a joint configuration.
// A node may conclude from a later configuration entry that its removal is committed.
//
// Sessions. A node may leave and come back during one leadership, with an empty disk. Then its old
// acknowledgements are no longer true. So Peer::session is different for each membership of a node:
// for example 0 for members from the start of the leadership, and otherwise the index of the entry
// that added the node. It is sent with append_entries and install_snapshot (send() calls
// stamp_session for every message), and echoed in append_response and chunk_response (from
// heard_session). The leader ignores an answer with another session (Raft::on_response calls
// is_of_this_session). This protects acknowledgements, but not votes: a node that has lost its disk
// must not answer candidates before it is a member again, or it needs a new id. The host must make
// sure of that.
//
// append_to_log and the other doors call these functions. After appending a configuration,
// broadcast it, and check again what is committed, because a smaller majority may already have it.
// Invariants: peers are in ascending order, without this node. Cost: nothing for entries of other
// kinds; installing a snapshot costs a search in the log.
// Thread rule: one thread.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/doors.hpp>

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

namespace patina::raft {

namespace detail {

// Helpers of your own go here.
// BEGIN SOLUTION(3f)
// STUB:
inline bool ascends(const std::vector<NodeId>& nodes) {
  const auto fault = std::adjacent_find(nodes.begin(), nodes.end(), std::greater_equal<>());
  return fault == nodes.end() && (nodes.empty() || nodes.front() != no_node);
}

inline bool is_valid(const Configuration& wanted) {
  if (wanted.voters.empty() || wanted.is_joint()) return false;
  if (!ascends(wanted.voters) || !ascends(wanted.learners)) return false;
  return std::none_of(wanted.learners.begin(), wanted.learners.end(),
                      [&](NodeId node) { return wanted.is_voter(node); });
}

inline bool is_changing(const State& state) {
  return state.members.index > state.commit_index || state.configuration.is_joint();
}

inline bool has_committed_own_term(const State& state) {
  return state.log.term_at(state.commit_index) == state.current_term;
}

inline Index append_configuration(State& state, const Configuration& next) {
  const Index index = state.log.last() + 1;
  append_to_log(state, {index, state.current_term, next.encode(), EntryKind::configuration});
  broadcast_append(state);
  advance_commit(state);
  return index;
}

// The leader assumes that a new peer has all entries before `since`, so this entry is sent first.
inline void follow_members(State& state, Index since) {
  std::vector<Peer> peers;
  for (const NodeId node : state.configuration.everyone()) {
    if (node == state.id()) continue;
    if (Peer* const known = state.peer(node)) {
      peers.push_back(std::move(*known));
      continue;
    }
    Peer peer;
    peer.id = node;
    peer.next_index = since;
    peer.heard_at = state.now;
    peer.session = since.value();
    peers.push_back(std::move(peer));
  }
  state.peers = std::move(peers);
}

inline Index last_configuration(const State& state) {
  for (Index i = state.log.last(); i > state.log.base().index; i = i - 1)
    if (state.log.at(i).kind == EntryKind::configuration) return i;
  return {};
}
// END SOLUTION

}  // namespace detail

inline Proposed request_change(State& state, const Configuration& wanted) {
  // BEGIN SOLUTION(3f)
  // STUB: not_implemented("3f", "refuse the change, or append its first entry");
  PATINA_ASSERT(state.role == Role::leader, "only a leader changes who belongs to the cluster");
  if (!detail::is_valid(wanted) || wanted == state.configuration)
    return {{}, {}, {}, Refusal::invalid};
  if (detail::is_changing(state) || !detail::has_committed_own_term(state))
    return {{}, {}, {}, Refusal::busy};
  Configuration next = wanted;
  // A change of learners changes no majority. (Mutants 3f-in-one-step, 3f-joint-for-learners.)
  if (next.voters != state.configuration.voters) next.old_voters = state.configuration.voters;
  const Index index = detail::append_configuration(state, next);
  return {index, index, state.current_term, Refusal::none};
  // END SOLUTION
}

inline void on_configuration_appended(State& state, const Entry& entry) {
  // BEGIN SOLUTION(3f)
  // STUB: not_implemented("3f", "put the entry's configuration in force; peers follow it");
  auto configuration = Configuration::decode(entry.data);
  PATINA_ASSERT(configuration.has_value(), "an entry of a configuration holds one");
  const bool was_voter = state.configuration.is_voter(state.id());
  state.configuration = *std::move(configuration);
  state.members.index = entry.index;
  state.members.is_left_out = was_voter && !state.configuration.is_voter(state.id());
  if (state.role == Role::leader) detail::follow_members(state, entry.index);
  // END SOLUTION
}

inline void on_log_truncated(State& state) {
  // BEGIN SOLUTION(3f)
  // STUB: not_implemented("3f", "go back to the configuration before, if this one is gone");
  if (state.members.index > state.log.last()) on_configuration_restored(state);
  // END SOLUTION
}

inline void on_configuration_restored(State& state) {
  // BEGIN SOLUTION(3f)
  // STUB: not_implemented("3f", "find the configuration that is in force at the end of the log");
  PATINA_ASSERT(state.role != Role::leader, "a leader's log only grows");
  const Index index = detail::last_configuration(state);
  state.members.index = index;
  state.configuration = configuration_at(state, state.log.last());
  state.members.is_left_out = index != Index{} && !state.configuration.is_voter(state.id()) &&
                              configuration_at(state, index - 1).is_voter(state.id());
  // END SOLUTION
}

inline void on_committed(State& state) {
  // BEGIN SOLUTION(3f)
  // STUB: not_implemented("3f", "end a change whose joint half is committed; leave, if left out");
  if (state.members.index > state.commit_index) return;
  if (state.configuration.is_joint()) {
    PATINA_ASSERT(detail::has_committed_own_term(state), "a leader commits its own term first");
    Configuration next = state.configuration;
    next.old_voters.clear();
    detail::append_configuration(state, next);
    return;
  }
  if (state.configuration.is_voter(state.id())) return;
  // No other node would tell them before the next election. (Mutant 3f-leaves-in-silence.)
  broadcast_heartbeat(state);
  become_follower(state, state.current_term, no_node);
  // END SOLUTION
}

inline void stamp_session(State& state, Message& message) {
  // BEGIN SOLUTION(3f)
  // STUB: not_implemented("3f", "say since when the receiver is a member, or echo it");
  switch (message.type) {
    case MessageType::append_entries:
    case MessageType::install_snapshot:
      if (const Peer* const peer = state.peer(message.to)) message.session = peer->session;
      return;
    case MessageType::append_response:
    case MessageType::chunk_response:
      message.session = state.heard_session;
      return;
    default:
      return;
  }
  // END SOLUTION
}

inline bool is_of_this_session(const State& state, const Message& answer) {
  // BEGIN SOLUTION(3f)
  // STUB: not_implemented("3f", "say whether the answer is of the sender's membership of now");
  const Peer* const peer = state.peer(answer.from);
  return peer != nullptr && peer->session == answer.session;
  // END SOLUTION
}

inline bool may_stand(const State& state) {
  // BEGIN SOLUTION(3f)
  // STUB: not_implemented("3f", "say whether this node may stand for election");
  if (state.configuration.is_voter(state.id())) return true;
  return state.members.is_left_out && state.members.index > state.commit_index;
  // END SOLUTION
}

}  // namespace patina::raft
