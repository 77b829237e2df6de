// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3h: a leader sends a snapshot in pieces (paper, 7 and Figure 13).
//
// A message with a whole snapshot blocks the link for heartbeats, and must be sent again from its
// first byte if it is lost.
//
// Interface:
//   send_chunk(state, whole)          for a leader. 3d sends `whole`, an install_snapshot; the
//                                     door (doors.hpp) leads here, and this sends a piece of it, or
//                                     nothing. It sends pieces with send() too
//   on_chunk_response(state, answer)  for a leader: an answer from a peer, a chunk_response or an
//                                     append_response, before the other rules see it
//   on_chunk(state, message)          for a follower: a piece. Returns the install_snapshot that 3d
//                                     must handle (on_install_snapshot, which answers), if there is
//                                     one now
//
// A piece is an install_snapshot whose snapshot has no data. Its `chunk` has the data from `offset`
// on: chunk_bytes_max bytes, or the rest. is_last means that nothing follows. A snapshot without
// data is a single piece without bytes.
//
// The leader, for each peer:
//   - it sends one snapshot at a time, and one piece of it at a time. A newer snapshot waits until
//     this one has arrived. If the leader started over after each compaction, it might never
//     finish;
//   - send_chunk is called again whenever the peer has refused a heartbeat (through 3b and 3d), and
//     the peer refuses all of them while the snapshot is on its way. So a refusal does not mean
//     that a piece was lost. Send the same piece again only if it was sent at least two heartbeats
//     ago (2 * heartbeat_ticks). A silent peer gets only heartbeats;
//   - a chunk_response says how many bytes of the snapshot with that index the peer has, and the
//     next piece begins there. If the peer has restarted, this may be fewer bytes than before. Only
//     the first answer to the current piece counts, whichever copy it answers. An older answer, or
//     a second one, sends nothing, otherwise each duplicate message would start a second transfer.
//     (Each message carries a round, and its answer echoes it. So if a piece begins a round of its
//     own, ++state.round, its answers can be recognised; copies of the piece have this round or a
//     later one.) An answer with the same number of bytes as before, or with more bytes than there
//     are, sends nothing either, and the piece still has no answer. (A follower that has all bytes
//     sends an append_response instead.) Two things are up to you: after an answer with fewer
//     bytes, the piece may wait until a repeat is due; and an older answer that reports more bytes
//     may count as the answer to the current piece;
//   - an append_response that agrees up to the snapshot's index, or beyond, ends the transfer.
//
// The follower:
//   - it collects the pieces of one snapshot from one term. A snapshot of a newer term, or of the
//     same term with a higher index, replaces the collected one. The follower ignores pieces of
//     older snapshots, without an answer, so pieces never mix;
//   - it accepts a piece only if it begins where the collected bytes end. It answers every piece of
//     the collected snapshot with a chunk_response: log_index is that of the snapshot, and offset
//     the number of collected bytes. It does not wait for the disk, because a restarted follower
//     begins again;
//   - with the last piece, it passes the whole snapshot on, and forgets the pieces. After a crash
//     before the snapshot is on disk, the old state is still there;
//   - meanwhile the follower may have committed the snapshot's last entry, or have it in its log
//     (3d's cases 1 and 2, which do not need the data). Then it passes any piece on at once,
//     unchanged. But it may ignore the piece if this term has already brought a newer snapshot;
//   - a malformed piece may have no snapshot (message.snapshot is null). It installs nothing, and
//     needs no answer.
// No message, in whatever order, may cause an assertion.
// Cost: if nothing is lost, a snapshot of k pieces takes k messages and k answers.
// Thread rule: one thread.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/doors.hpp>

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

namespace patina::raft {

namespace detail {

// Helpers of your own go here.
// BEGIN SOLUTION(3h)
// STUB:
inline SnapshotPtr without_data(const Snapshot& whole) {
  return std::make_shared<const Snapshot>(
      Snapshot{whole.index, whole.term, whole.configuration, {}});
}

inline void send_piece(State& state, Peer& peer) {
  ChunksOut& out = peer.chunks;
  const std::string_view data = out.snapshot->data.view();
  const std::string_view piece = data.substr(out.begin, state.config.chunk_bytes_max);
  out.sent_at = state.now;
  Message message;
  message.type = MessageType::install_snapshot;
  message.to = peer.id;
  message.snapshot = out.head;
  message.offset = out.begin;
  message.chunk = Bytes(piece);
  message.is_last = out.begin + piece.size() == data.size();
  send(state, std::move(message));
}

inline void begin_piece(State& state, Peer& peer, std::uint64_t begin) {
  peer.chunks.begin = begin;
  peer.chunks.round = ++state.round;
  send_piece(state, peer);
}

// Can 3d handle it without its data?
inline bool needs_no_data(const State& state, const Snapshot& snapshot) {
  return snapshot.index <= state.commit_index || state.log.matches(snapshot.index, snapshot.term);
}

// The newest snapshot counts: a late piece of an old one must not delete the collected pieces.
inline bool is_newer(const ChunksIn& in, const Message& piece) {
  if (in.head == nullptr || piece.term != in.term) return true;
  return piece.snapshot->index > in.head->index;
}
// END SOLUTION

}  // namespace detail

inline void send_chunk(State& state, const Message& whole) {
  // BEGIN SOLUTION(3h)
  // STUB: not_implemented("3h", "send a piece of the snapshot, unless one is under way");
  Peer* const peer = state.peer(whole.to);
  PATINA_ASSERT(peer != nullptr, "a snapshot goes to a peer");
  PATINA_ASSERT(state.config.chunk_bytes_max > 0, "a piece has room for a byte");
  ChunksOut& out = peer->chunks;
  if (out.snapshot == nullptr) {
    out.snapshot = whole.snapshot;
    out.head = detail::without_data(*whole.snapshot);
    return detail::begin_piece(state, *peer, 0);
  }
  if (state.now >= out.sent_at + 2 * state.config.heartbeat_ticks)
    detail::send_piece(state, *peer);
  // END SOLUTION
}

inline void on_chunk_response(State& state, const Message& answer) {
  // BEGIN SOLUTION(3h)
  // STUB: not_implemented("3h", "send the piece that follows what the peer has");
  Peer* const peer = state.peer(answer.from);
  if (peer == nullptr || peer->chunks.snapshot == nullptr) return;
  ChunksOut& out = peer->chunks;
  if (answer.type == MessageType::append_response) {
    if (answer.is_granted && answer.log_index >= out.snapshot->index) out = {};
    return;
  }
  if (answer.log_index != out.snapshot->index || answer.round < out.round) return;
  if (answer.offset == out.begin || answer.offset >= out.snapshot->data.size()) return;
  detail::begin_piece(state, *peer, answer.offset);
  // END SOLUTION
}

inline std::optional<Message> on_chunk(State& state, const Message& message) {
  // BEGIN SOLUTION(3h)
  // STUB: not_implemented("3h", "collect the piece; hand the snapshot on when it is whole");
  if (message.snapshot == nullptr) return std::nullopt;
  ChunksIn& in = state.chunks;
  if (detail::needs_no_data(state, *message.snapshot)) {
    if (in.head != nullptr && in.head->index <= message.snapshot->index) in = {};
    return message;
  }
  if (detail::is_newer(in, message)) in = {message.snapshot, message.term, {}};
  if (*message.snapshot != *in.head) return std::nullopt;
  if (message.offset == in.data.size()) {
    in.data += message.chunk.view();
    if (message.is_last) {
      Message whole = message;
      whole.snapshot = std::make_shared<const Snapshot>(
          Snapshot{in.head->index, in.head->term, in.head->configuration, Bytes(in.data)});
      in = {};
      return whole;
    }
  }
  Message answer;
  answer.type = MessageType::chunk_response;
  answer.to = message.from;
  answer.log_index = in.head->index;
  answer.offset = in.data.size();
  send(state, std::move(answer));
  return std::nullopt;
  // END SOLUTION
}

}  // namespace patina::raft
