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
  not_implemented("3b", "append the no-op that a leader begins with");
}

inline Proposed append_commands(State& state, std::span<const Bytes> commands) {
  not_implemented("3b", "append the commands to the log and send them");
}

namespace detail {
// Helpers of your own.
}  // namespace detail

inline void replicate(State& state, Peer& peer, bool is_heartbeat) {
  not_implemented("3b", "send a peer the entries that it lacks");
}

namespace detail {
// Helpers of your own.
}  // namespace detail

inline void on_append_response(State& state, const Message& message) {
  not_implemented("3b", "learn from a peer's answer what it holds, and send it the rest");
}

}  // namespace patina::raft
