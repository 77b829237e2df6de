// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3h: a leader sends snapshots to a voter and a learner, whose responses may be late, duplicated or
// implausible.
#include <testkit/catch.hpp>
#include <testkit/raft/drawn_cluster.hpp>
#include <testkit/raft/pieces.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/rule.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::SnapshotPtr;
using patina::raft::Ticks;

namespace {

// These combinations cannot occur. Without a transfer there is no current piece, so every response
// is an old one. During the first piece, a peer can't have fewer bytes than before.
const Reach sending_reach("3h sending",
                          {"tick", "a refusal", "an answer with progress", "an answer with less",
                           "an answer without progress", "an old answer", "an agreement", "compact",
                           "depose"},
                          {{"an answer with progress", "no transfer"},
                           {"an answer with less", "no transfer"},
                           {"an answer without progress", "no transfer"},
                           {"an answer with less", "the first piece is out"}});

// Returns the id that comes `places` after `id` in the cycle 1, 2, 3, 4. The node one place after
// the leader acknowledges everything. The nodes two and three places after it get snapshots, and
// the last of them is a learner.
NodeId after(NodeId id, std::uint64_t places) { return NodeId{1 + (id.value() + places - 1) % 4}; }

Config draw_sender(Dice& dice) {
  Config config{.id = NodeId{1 + dice.below(4)},
                .configuration = voters_up_to(4),
                .features = asynchronous()};
  std::erase(config.configuration.voters, after(config.id, 3));
  config.configuration.learners = {after(config.id, 3)};
  config.heartbeat_ticks = 1 + dice.below(3);
  config.chunk_bytes_max = 1 + dice.size(7);
  step("node " + to_string(config.id) + " leads '" + text_of(config.configuration) +
       numbered("'; heartbeat_ticks is ", config.heartbeat_ticks) +
       numbered(", and chunk_bytes_max ", config.chunk_bytes_max));
  return config;
}

struct Transfer {
  SnapshotPtr whole;  // the snapshot being sent; null if no transfer is running
  std::uint64_t offset = 0;
  Ticks sent_at = 0;
  std::vector<Message> sent;   // all pieces sent since the node became leader
  std::size_t first_copy = 0;  // from this index on, `sent` holds copies of the current piece
  // The offsets at which a repeated piece may begin. If a restarted peer has lost bytes, the leader
  // may go back to the peer's offset at once, or when it next repeats a piece.
  std::set<std::uint64_t> repeat_offsets;

  void begin_piece(std::uint64_t at) {
    offset = at;
    first_copy = sent.size();
    repeat_offsets = {at};
  }
};

struct SendingModel {
  Solo node;
  Ticks now = 0;
  SnapshotPtr newest;
  std::map<NodeId, Transfer> transfers;

  explicit SendingModel(Dice& dice) : node(draw_sender(dice)) {
    win_next_election(node);
    take_snapshot(dice);
  }

  NodeId draw_peer(Dice& dice) const { return after(node.config().id, 2 + dice.below(2)); }
  bool is_due(const Transfer& it) const {
    return now >= it.sent_at + 2 * node.config().heartbeat_ticks;
  }

  void count(std::string_view operation, NodeId peer) {
    const Transfer& it = transfers[peer];
    const bool runs = it.whole != nullptr;
    sending_reach.count(
        operation, Kinds{{"no transfer", !runs},
                         {"the first piece is out", runs && it.offset == 0},
                         {"a later piece is out", runs && it.offset > 0},
                         {"the piece may be repeated", runs && is_due(it)},
                         {"the piece was repeated", runs && it.sent.size() > it.first_copy + 1},
                         {"a newer snapshot waits", runs && it.whole != newest}});
  }

  void take_snapshot(Dice& dice) {
    const Index index = node.propose("x").last;
    node.receive(accept(after(node.config().id, 1).value(), node.term().value(), index.value()));
    compare();
    std::string data(dice.size(30), '\0');
    for (std::size_t i = 0; i < data.size(); ++i) data[i] = static_cast<char>(i * index.value());
    step("the leader compacts up to entry " + to_string(index) + numbered(", into ", data.size()) +
         " bytes");
    newest = snapshot({index.value(), node.term().value()}, node.config().configuration, data);
    node->compact(index, Bytes(data));
  }

  void compact(Dice& dice) {
    count("compact", draw_peer(dice));
    take_snapshot(dice);
  }

  void depose(Dice& dice) {
    if (!dice.one_in(6)) return;
    count("depose", draw_peer(dice));
    step("the node follows another leader, and is elected again");
    hear_new_leader(node, node.glance().last.index, {}, node.glance().commit);
    transfers.clear();
    win_next_election(node);
  }

  void tick(Dice& dice) {
    count("tick", draw_peer(dice));
    step(numbered("tick ", ++now));
    node.tick();
  }

  void refuse_heartbeat(Dice& dice) { refuse_from(draw_peer(dice)); }

  void refuse_from(NodeId peer) {
    const Status status = node.status();
    const auto known = *std::ranges::find(status.peers, peer, &patina::raft::PeerStatus::id);
    const Index refused = known.next_index - 1;
    if (known.match_index >= std::min(refused, newest->index)) return;
    count("a refusal", peer);
    step_about("raft.chunks-resume", "node " + to_string(peer) + " refuses a heartbeat");
    const Transfer& it = transfers[peer];
    const std::size_t expected = it.sent.size() + (it.whole == nullptr || is_due(it) ? 1 : 0);
    node.receive(refuse(peer.value(), node.term().value(), refused.value(),
                        {known.match_index.value() + 1, 0}));
    compare();
    check(it.sent.size() == expected,
          "a refusal begins a transfer, or repeats a piece that was sent two heartbeats ago");
  }

  // Delivers a response to `piece`, and returns the pieces that the leader sends as a result.
  std::vector<Message> receive_answer(const Message& piece, std::uint64_t bytes) {
    step(numbered("node ", piece.to.value()) + numbered(" has ", bytes) + " bytes, in answer to " +
         describe(piece) + numbered(" of round ", piece.round));
    node.receive(has(piece.to.value(), piece, bytes));
    return pieces(node.sent());
  }

  // The contract: "Only the first answer to the current piece counts, whichever copy it answers."
  void answer(Dice& dice) {
    const NodeId peer = draw_peer(dice);
    Transfer& it = transfers[peer];
    if (it.whole == nullptr) return;
    if (dice.one_in(4)) {  // the peer is so slow that the piece is repeated
      for (Ticks left = 2 * node.config().heartbeat_ticks; left > 0; --left) {
        tick(dice);
        compare();
      }
      refuse_from(peer);
    }
    const Message piece = it.sent[it.first_copy + dice.below(it.sent.size() - it.first_copy)];
    const std::uint64_t size = it.whole->data.size();
    const std::uint64_t bytes =
        dice.one_in(3) ? dice.below(size + 3) : piece.offset + piece.chunk.size();
    if (bytes == size) return;  // "A follower that has all bytes sends an append_response instead."
    const bool is_progress = it.offset < bytes && bytes < size;
    const bool is_less = bytes < it.offset;
    count(is_progress ? "an answer with progress"
          : is_less   ? "an answer with less"
                      : "an answer without progress",
          peer);
    const std::vector<Message> sent = receive_answer(piece, bytes);
    if (is_less) it.repeat_offsets = {bytes};
    if (bytes == it.offset) it.repeat_offsets.insert(bytes);
    if (is_less && sent.empty()) return;
    if (!is_progress && !is_less)
      return check(sent.empty(), "an answer with the same bytes, or too many, sends nothing");
    REQUIRE(sent.size() == 1);
    REQUIRE(sent[0].to == peer);
    REQUIRE(sent[0].offset == bytes);
    it.begin_piece(bytes);
    check_piece(sent[0]);
  }

  // The contract: "An older answer, or a second one, sends nothing."
  void answer_late(Dice& dice) {
    const NodeId peer = draw_peer(dice);
    Transfer& it = transfers[peer];
    const std::size_t old = it.whole == nullptr ? it.sent.size() : it.first_copy;
    if (old == 0) return;
    const Message piece = it.sent[old - 1 - dice.size(old - 1)];
    const std::uint64_t bytes = piece.offset + (dice.one_in(3) ? 0 : piece.chunk.size());
    const bool is_of_last_transfer = piece.snapshot->index == it.sent.back().snapshot->index;
    // Skip a late response that only its round number marks as old. A solution need not use round
    // numbers, and would then mistake this response for progress.
    if (is_of_last_transfer && bytes > it.offset) return;
    if (is_of_last_transfer) it.repeat_offsets.insert(bytes);
    count("an old answer", peer);
    check(receive_answer(piece, bytes).empty(), "an answer to an earlier piece sends nothing");
  }

  // The contract: "An append_response that agrees up to the snapshot's index, or beyond, ends the
  // transfer."
  void agree(Dice& dice) {
    if (!dice.one_in(2)) return;
    const NodeId peer = draw_peer(dice);
    Transfer& it = transfers[peer];
    const Index around = (it.whole == nullptr ? newest : it.whole)->index;
    const Index index = std::min(around + dice.below(3) - 1, node.glance().last.index);
    count("an agreement", peer);
    step("node " + to_string(peer) + " agrees up to entry " + to_string(index));
    if (index >= around) it.whole = nullptr;
    node.receive(accept(peer.value(), node.term().value(), index.value()));
  }

  // The contract: "A piece is an install_snapshot whose snapshot has no data. Its `chunk` has the
  // data from `offset` on: chunk_bytes_max bytes, or the rest."
  void check_piece(const Message& sent) {
    Transfer& it = transfers[sent.to];
    const Message expected = piece(0, 0, *it.whole, it.offset, node.config().chunk_bytes_max);
    const RuleScope of_piece("raft.chunks");
    REQUIRE(sent.snapshot != nullptr);
    check(*sent.snapshot == *expected.snapshot,
          "the piece names the snapshot of entry " + to_string(it.whole->index) +
              ", with its term and configuration, and without its data");
    REQUIRE(sent.offset == expected.offset);
    REQUIRE(sent.chunk == expected.chunk);
    REQUIRE(sent.is_last == expected.is_last);
    it.sent.push_back(sent);
    it.sent_at = now;
  }

  // A piece that the leader sends without having received a response must be the first piece of a
  // transfer, or a retransmission.
  void compare() {
    node.pump();
    for (const Message& sent : pieces(node.sent())) {
      step_about("raft.chunks-resume", "the leader sends " + describe(sent));
      Transfer& it = transfers[sent.to];
      if (it.whole == nullptr) {
        it.whole = newest;
        it.begin_piece(0);
      } else {
        check(is_due(it), "a piece is sent again only if it was sent at least two heartbeats ago");
        check(it.repeat_offsets.contains(sent.offset), "a repeated piece begins where the peer is");
        if (sent.offset < it.offset) it.begin_piece(sent.offset);
      }
      check_piece(sent);
    }
  }
};

}  // namespace

TEST_CASE("3h.52 A leader sends each peer the right piece, however late or odd its answers are",
          "[3h.52]") {
  using M = SendingModel;
  check_sequences<M>({&M::refuse_heartbeat, &M::refuse_heartbeat, &M::tick, &M::tick, &M::answer,
                      &M::answer, &M::answer_late, &M::agree, &M::compact, &M::depose},
                     15'000, Shrink::numbers);
}
