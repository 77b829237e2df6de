// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3g: flow control: a window for each peer, and a limit on uncommitted data. The thesis
// describes pipelining (10.2.2), but not these limits, which follow etcd.
//
// Interface:
//   replicate_in_window(state, peer, heartbeat)   send_append calls it in place of replicate (3b)
//   on_answer_in_window(state, peer, answer)      an append_response came; 3b handles it afterwards
//   has_room(state, commands)                     may propose accept these commands?
//   count_uncommitted(state)                      called when this node becomes leader
//   on_appended(state, entry)                     called when the leader's log has grown
//   on_committed(state, range)                    called when more entries are committed
// REQUIRES of all: role is leader.
//
// Three states of a peer:
//   probe       next_index is a guess: for a new leader, and after a refusal. One message
//               with entries tries it, and next_index stays. The leader sends no more entries until
//               the peer has answered this message or a later heartbeat
//   replicate   the peer has agreed to all before next_index (Peer::is_confirmed): a pipeline.
//               next_index moves on with each message, which stays in Peer::inflights until the
//               peer agrees to its last entry
//   snapshot    the entry at next_index is compacted away: send_snapshot (3d). Then, as in probe,
//               the peer gets only heartbeats until the snapshot has arrived
// Peer::is_probing belongs to 3b and 3d: it is true while a message tries next_index.
// on_append_response resets it, and works here as before: it moves match_index and next_index, and
// sends through send_append. After a refusal it may send one message itself, and that is the probe.
// If your 3b resets it at a late agreement, the peer stays in probe, and may get another one.
// Outside of `replicate` the window is empty, because a probe does not count.
//
// Sending. Always send a heartbeat, without entries if none may be sent. Messages begin at
// next_index and are filled as in 3b (message_entries_max, message_bytes_max). Into an empty window
// one message may always go. Otherwise the window, with the new message, may have at most
// inflight_messages_max messages and inflight_bytes_max bytes of data. Entries without room wait,
// and are sent later in messages as full as possible, not one by one. A new commit_index is sent
// with the next message. Only a peer without messages in flight may get one extra message for it.
// It is better to send none to a peer that has not answered its probe or snapshot.
//
// Answers. An answer that agrees frees the window up to its log_index. If this is next_index - 1 or
// more, the peer is in replicate. So the answer to a heartbeat frees a window even if all other
// answers were lost. A refusal, unless it is out of date (see 3b), empties the window, because the
// peer will refuse the later messages too, and the peer is in probe. Late and duplicate answers
// make no room. But outside of a probe, a refusal at or above next_index may count or be ignored.
//
// Uncommitted. state.uncommitted_bytes is the size of the uncommitted data in the leader's log,
// including data from before its election. has_room is false if this and the new commands together
// exceed uncommitted_bytes_max. But if nothing is uncommitted, commands of any size are accepted,
// and commands without data always are. Entries without data may count as nothing uncommitted.
//
// append_to_peer of append_messages.hpp is given. Do not use the helpers of your 3b here, because
// its replicate knows no window. Thread rule: one thread.
// See also: etcd's tracker.Progress, MaxInflightMsgs, MaxInflightBytes, MaxUncommittedEntriesSize.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/append_messages.hpp>
#include <patina/raft/doors.hpp>

#include <algorithm>

namespace patina::raft {

namespace detail {
// Helpers of your own.
// BEGIN SOLUTION(3g)
// STUB:
struct NextMessage {
  Index last;
  std::uint64_t bytes = 0;
};

// The entries that fit into a message from the peer's next_index on. REQUIRES: the log has that
// entry.
inline NextMessage next_message(const State& state, const Peer& peer) {
  const Config& limits = state.config;
  const Index end = std::min(state.log.last(), peer.next_index + limits.message_entries_max - 1);
  NextMessage next{peer.next_index, state.log.at(peer.next_index).data.size()};
  while (next.last < end) {
    const std::uint64_t more = state.log.at(next.last + 1).data.size();
    if (next.bytes + more > limits.message_bytes_max) break;
    next.bytes += more;
    ++next.last;
  }
  return next;
}

inline bool fits_window(const State& state, const Peer& peer, std::uint64_t bytes) {
  const Inflights& sent = peer.inflights;
  if (sent.is_empty()) return true;
  return sent.messages() < state.config.inflight_messages_max &&
         sent.bytes() + bytes <= state.config.inflight_bytes_max;
}

inline void send_up_to(State& state, Peer& peer, Index last) {
  peer.commit_sent = state.commit_index;
  send(state, append_to_peer(state, peer, last));
}

inline bool sends_probe(State& state, Peer& peer) {
  if (peer.next_index > state.log.last()) return false;
  send_up_to(state, peer, next_message(state, peer).last);
  peer.is_probing = true;
  return true;
}

inline bool fills_window(State& state, Peer& peer) {
  const Index before = peer.next_index;
  while (peer.next_index <= state.log.last()) {
    const NextMessage next = next_message(state, peer);
    if (!fits_window(state, peer, next.bytes)) break;
    send_up_to(state, peer, next.last);
    peer.inflights.add(next.last, next.bytes);
    peer.next_index = next.last + 1;
  }
  return peer.next_index != before;
}

inline bool is_out_of_date(const Peer& peer, const Message& refusal) {
  const Index refused = refusal.log_index;
  if (refused <= peer.match_index || refused >= peer.next_index) return true;
  return peer.is_probing && refused + 1 != peer.next_index;
}

// END SOLUTION
}  // namespace detail

inline void replicate_in_window(State& state, Peer& peer, bool is_heartbeat) {
  // BEGIN SOLUTION(3g)
  // STUB: not_implemented("3g", "send a peer what it lacks, as far as its window has room");
  if (peer.next_index <= state.log.base().index) {
    peer.inflights.clear();
    peer.is_confirmed = false;
    return send_snapshot(state, peer);
  }
  bool is_sent = false;
  if (!peer.is_probing)
    is_sent = peer.is_confirmed ? detail::fills_window(state, peer)
                                : detail::sends_probe(state, peer);
  if (is_sent) return;
  const bool has_news = state.config.tells_commit_at_once &&
                        peer.commit_sent < state.commit_index && !peer.is_probing &&
                        peer.match_index + 1 == peer.next_index;
  if (is_heartbeat || has_news) detail::send_up_to(state, peer, peer.next_index - 1);
  // END SOLUTION
}

inline void on_answer_in_window(State& state, Peer& peer, const Message& answer) {
  // BEGIN SOLUTION(3g)
  // STUB: not_implemented("3g", "free the window, or empty it after a refusal");
  if (answer.is_granted) {
    if (answer.log_index > state.log.last()) return;  // impossible for a follower of this leader
    peer.inflights.free_to(answer.log_index);
    if (answer.log_index + 1 >= peer.next_index) peer.is_confirmed = true;
  } else if (!detail::is_out_of_date(peer, answer)) {
    peer.inflights.clear();
    peer.is_confirmed = false;
  }
  // END SOLUTION
}

inline bool has_room(const State& state, std::span<const Bytes> commands) {
  // BEGIN SOLUTION(3g)
  // STUB: not_implemented("3g", "say whether so much more may wait to be committed");
  std::uint64_t bytes = 0;
  for (const Bytes& command : commands) bytes += command.size();
  if (bytes == 0 || state.uncommitted_bytes == 0) return true;
  return state.uncommitted_bytes + bytes <= state.config.uncommitted_bytes_max;
  // END SOLUTION
}

inline void count_uncommitted(State& state) {
  // BEGIN SOLUTION(3g)
  // STUB: not_implemented("3g", "count what the log holds after commit_index");
  state.uncommitted_bytes = 0;
  for (Index index = state.commit_index + 1; index <= state.log.last(); ++index)
    state.uncommitted_bytes += state.log.at(index).data.size();
  // END SOLUTION
}

inline void on_appended(State& state, const Entry& entry) {
  // BEGIN SOLUTION(3g)
  // STUB: not_implemented("3g", "count the entry's data as not committed");
  state.uncommitted_bytes += entry.data.size();
  // END SOLUTION
}

inline void on_committed(State& state, IndexRange committed) {
  // BEGIN SOLUTION(3g)
  // STUB: not_implemented("3g", "count the entries' data no more");
  for (Index index = committed.first; index <= committed.last; ++index)
    state.uncommitted_bytes -= state.log.at(index).data.size();
  // END SOLUTION
}

}  // namespace patina::raft
