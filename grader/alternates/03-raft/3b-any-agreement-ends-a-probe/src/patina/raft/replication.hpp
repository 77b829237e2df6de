// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Every answer that agrees ends a probe, and a call of replicate sends one message at most.
#pragma once

#include <patina/raft/append_messages.hpp>
#include <patina/raft/doors.hpp>

#include <algorithm>
#include <utility>

namespace patina::raft {

inline void begin_leadership(State& state) {
  Entry entry;
  entry.index = state.log.last() + 1;
  entry.term = state.current_term;
  entry.kind = EntryKind::no_op;
  append_to_log(state, entry);
  advance_commit(state);
}

inline Proposed append_commands(State& state, std::span<const Bytes> commands) {
  Proposed place;
  place.first = state.log.last() + 1;
  place.term = state.current_term;
  for (const Bytes& command : commands) {
    Entry entry;
    entry.index = state.log.last() + 1;
    entry.term = state.current_term;
    entry.data = command;
    append_to_log(state, entry);
  }
  place.last = state.log.last();
  advance_commit(state);
  broadcast_append(state);
  return place;
}

inline void replicate(State& state, Peer& peer, bool is_heartbeat) {
  if (peer.next_index < state.log.first()) {
    send_snapshot(state, peer);
    return;
  }
  if (!is_heartbeat && (peer.is_probing || peer.next_index > state.log.last())) return;
  Index last = peer.next_index - 1;
  std::uint64_t count = 0;
  std::uint64_t bytes = 0;
  while (!peer.is_probing && last < state.log.last() && count < state.config.message_entries_max) {
    bytes += state.log.at(last + 1).data.size();
    if (count > 0 && bytes > state.config.message_bytes_max) break;
    ++last;
    ++count;
  }
  send(state, append_to_peer(state, peer, last));
  if (!peer.is_probing) peer.next_index = last + 1;
}

inline void on_append_response(State& state, const Message& message) {
  Peer& peer = *state.peer(message.from);
  if (!message.is_granted) {
    if (message.log_index <= peer.match_index) return;
    if (peer.is_probing && message.log_index != peer.next_index - 1) return;
    peer.next_index = message.hint_index;
    if (message.hint_term != Term{0}) {
      Index mine = state.log.last_not_above(message.log_index, message.hint_term);
      if (state.log.term_at(mine) == message.hint_term) peer.next_index = mine + 1;
    }
    peer.next_index = std::max(peer.next_index, peer.match_index + 1);
    Index from = peer.next_index;
    peer.is_probing = false;
    send_append(state, peer, true);
    peer.next_index = from;
    peer.is_probing = true;
    return;
  }
  peer.is_probing = false;
  peer.match_index = std::max(peer.match_index, message.log_index);
  peer.next_index = std::max(peer.next_index, peer.match_index + 1);
  advance_commit(state);
  send_append(state, peer, false);
}

}  // namespace patina::raft
