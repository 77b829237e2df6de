// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3b: how a leader replicates its log (paper, 5.3 and Figure 2, "Rules for Servers, Leaders").
//
// Interface:
//   begin_leadership(state)             appends a no-op of current_term (paper, section 8).
//                                       The peers exist; their next_index is that of this no-op.
//                                       Commits it at once if this node is alone
//   append_commands(state, commands)    appends and sends an entry of current_term for each,
//                                       and commits them at once if this node is alone; returns
//                                       their place
//   replicate(state, peer, heartbeat)   sends the peer the entries that it lacks
//   on_append_response(state, message)  handles a peer's answer
// All of them REQUIRE: role is leader; an answer is of current_term and comes from a peer.
//
// Sending, with append_to_peer of append_messages.hpp. append_entries begins at next_index;
// log_index and log_term are those of the entry before. A message has at most message_entries_max
// entries with at most message_bytes_max bytes of data, but one entry may always go. A heartbeat is
// always sent, even without entries. Other messages are sent only if there is news: entries, or a
// new commit_index, which may also wait for the next heartbeat. If the entry at next_index is
// compacted away, the peer needs a snapshot: send_snapshot (3d). next_index moves on as soon as
// entries are sent, so no entry is sent twice unless a message is lost, and the next proposal need
// not wait for an answer (a pipeline; to wait for each answer is slower, but right too). If a
// message is lost, the peer refuses the later ones.
//
// Answers. An answer that agrees raises match_index to its log_index, and never lowers it;
// next_index stays above match_index. Then check what is committed, and send the peer at once what
// it still lacks. A refusal moves next_index back, with the hint that message.hpp describes: to the
// place after the last entry of hint_term if this log has that term, and otherwise to hint_index
// (which is right in both cases, only slower). Then the leader sends one message from there,
// next_index stays, and no more entries are sent until the peer has agreed (is_probing). Otherwise
// each refusal would resend the rest of the log. Any answer that agrees may end the probe, but it
// is better to wait for one that reaches next_index - 1. Send everything else with send_append,
// which may use a window (3g). Answers may come late or twice. Ignore a refusal at or below
// match_index. While a probe is out, also ignore refusals of every other place. At other
// times, you may ignore a refusal at or above next_index.
//
// Invariants for each peer: match_index < next_index <= last + 1; match_index never falls.
// Cost: only the memory of the messages' entries. A single proposal costs one message and one
// answer for each peer, and telling its commit costs at most as many. A message with entries has as
// many as its limits allow, or a repair would take a message for each. No proposal, agreeing
// answer or heartbeat walks through entries that it neither sends nor commits.
// Thread rule: one thread.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/append_messages.hpp>
#include <patina/raft/doors.hpp>

#include <algorithm>
#include <utility>

namespace patina::raft {

inline void begin_leadership(State& state) {
  // BEGIN SOLUTION(3b)
  // STUB: not_implemented("3b", "append the no-op that a leader begins with");
  append_to_log(state, {state.log.last() + 1, state.current_term, {}, EntryKind::no_op});
  advance_commit(state);
  // END SOLUTION
}

inline Proposed append_commands(State& state, std::span<const Bytes> commands) {
  // BEGIN SOLUTION(3b)
  // STUB: not_implemented("3b", "append the commands to the log and send them");
  PATINA_ASSERT(state.role == Role::leader, "only a leader takes commands");
  const Index first = state.log.last() + 1;
  for (const Bytes& command : commands)
    append_to_log(state, {state.log.last() + 1, state.current_term, command, EntryKind::command});
  broadcast_append(state);
  // There are no answers yet, so there is nothing to count, unless this node may already count
  // itself.
  if (committable_index(state) == state.log.last()) advance_commit(state);
  return {first, state.log.last(), state.current_term, Refusal::none};
  // END SOLUTION
}

namespace detail {
// Helpers of your own.
// BEGIN SOLUTION(3b)
// STUB:
// The last entry that goes into a message which begins at `first`.
inline Index last_for_message(const State& state, Index first) {
  const Index end = std::min(state.log.last(), first + state.config.message_entries_max - 1);
  std::uint64_t bytes = 0;
  Index last = first;  // one entry may always go
  for (Index index = first; index <= end; ++index) {
    bytes += state.log.at(index).data.size();
    if (index > first && bytes > state.config.message_bytes_max) break;
    last = index;
  }
  return last;
}

// Sends no entries if `last` is below next_index.
inline void send_entries(State& state, Peer& peer, Index last) {
  peer.commit_sent = state.commit_index;
  send(state, append_to_peer(state, peer, last));
}

// A peer with messages in flight will answer, and gets the news then.
inline bool has_commit_news(const State& state, const Peer& peer) {
  return state.config.tells_commit_at_once && peer.commit_sent < state.commit_index &&
         peer.match_index + 1 == peer.next_index;
}

// END SOLUTION
}  // namespace detail

inline void replicate(State& state, Peer& peer, bool is_heartbeat) {
  // BEGIN SOLUTION(3b)
  // STUB: not_implemented("3b", "send a peer the entries that it lacks");
  if (peer.next_index <= state.log.base().index) {
    PATINA_ASSERT(state.features().snapshots, "a log that was compacted has a snapshot before it");
    return send_snapshot(state, peer);
  }
  const Index nothing = peer.next_index - 1;
  if (peer.is_probing) {
    if (is_heartbeat) detail::send_entries(state, peer, nothing);
    return;
  }
  if (peer.next_index > state.log.last() && (is_heartbeat || detail::has_commit_news(state, peer)))
    return detail::send_entries(state, peer, nothing);
  while (peer.next_index <= state.log.last()) {
    const Index last = detail::last_for_message(state, peer.next_index);
    detail::send_entries(state, peer, last);
    peer.next_index = last + 1;
  }
  // END SOLUTION
}

namespace detail {
// Helpers of your own.
// BEGIN SOLUTION(3b)
// STUB:
inline void on_agreed(State& state, Peer& peer, Index index) {
  if (index > state.log.last()) return;  // impossible for a follower of this leader
  if (index + 1 >= peer.next_index) peer.is_probing = false;
  if (index > peer.match_index) {
    peer.match_index = index;
    peer.next_index = std::max(peer.next_index, index + 1);
    if (index > state.commit_index) advance_commit(state);
  }
  send_append(state, peer, false);
}

// The next index to try: with the hint, the latest place where both logs may agree.
inline Index next_to_try(const State& state, const Message& refusal) {
  if (refusal.hint_term == Term{}) return refusal.hint_index;
  const Index last = state.log.last_not_above(refusal.log_index, refusal.hint_term);
  if (state.log.matches(last, refusal.hint_term)) return last + 1;
  return std::min(refusal.hint_index, last + 1);
}

inline void on_refused(State& state, Peer& peer, const Message& refusal) {
  if (refusal.log_index <= peer.match_index || refusal.log_index >= peer.next_index) return;
  if (peer.is_probing && refusal.log_index + 1 != peer.next_index) return;
  peer.next_index =
      std::clamp(next_to_try(state, refusal), peer.match_index + 1, refusal.log_index);
  peer.is_probing = true;
  if (peer.next_index <= state.log.base().index) return replicate(state, peer, false);
  send_entries(state, peer, last_for_message(state, peer.next_index));
}

// END SOLUTION
}  // namespace detail

inline void on_append_response(State& state, const Message& message) {
  // BEGIN SOLUTION(3b)
  // STUB: not_implemented("3b", "learn from a peer's answer what it holds, and send it the rest");
  Peer* const peer = state.peer(message.from);
  PATINA_ASSERT(peer != nullptr, "an answer is looked at if it comes from a peer");
  if (message.is_granted) {
    detail::on_agreed(state, *peer, message.log_index);
  } else {
    detail::on_refused(state, *peer, message);
  }
  PATINA_ASSERT(peer->match_index < peer->next_index, "what a peer holds is not sent to it again");
  // END SOLUTION
}

}  // namespace patina::raft
