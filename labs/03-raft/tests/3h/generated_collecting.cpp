// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3h: a follower that receives entries, and pieces (chunks) of several snapshots from several
// leaders.
#include <testkit/catch.hpp>
#include <testkit/raft/drawn_cluster.hpp>
#include <testkit/raft/pieces.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/rule.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::SnapshotPtr;

namespace {

// The first three operations can occur only while the follower is collecting a snapshot of this
// term that it still needs.
const Reach collecting_reach("3h collecting",
                             {"a piece that continues", "a piece at another offset",
                              "a piece of an older snapshot", "a piece of a newer snapshot",
                              "a piece that needs no data", "a malformed piece", "entries",
                              "a new leader", "restart"},
                             {{"a piece that continues", "nothing is collected"},
                              {"a piece at another offset", "nothing is collected"},
                              {"a piece of an older snapshot", "nothing is collected"},
                              {"a piece that continues", "the pieces are of an earlier term"},
                              {"a piece at another offset", "the pieces are of an earlier term"},
                              {"a piece of an older snapshot", "the pieces are of an earlier term"},
                              {"a piece that continues", "the pieces are no longer needed"},
                              {"a piece at another offset", "the pieces are no longer needed"},
                              {"a piece of an older snapshot", "the pieces are no longer needed"}});

// The term of the entry at `index`, which is the same in every leader's log. The follower may start
// with entries of term 1 beyond index 2, and those conflict with the leaders' entries.
std::uint64_t term_at(std::uint64_t index) { return index == 0 ? 0 : index <= 2 ? 1 : 2; }

Solo draw_follower(Dice& dice) {
  const std::size_t entries = dice.size(8);
  step(numbered("the follower has entries of term 1 up to ", entries) +
       "; the leaders have term 2 from entry 3 on");
  return Solo::with(2, 3, asynchronous(), 3, log(1, std::vector<std::uint64_t>(entries, 1)));
}

struct CollectingModel {
  Solo node;
  std::uint64_t term = 3;
  std::uint64_t collected_term = 0;  // 0: nothing is collected
  std::uint64_t collected_index = 0;
  std::uint64_t collected_bytes = 0;
  std::uint64_t highest_index = 0;  // the highest index of any snapshot sent in this term
  SnapshotPtr installed;

  explicit CollectingModel(Dice& dice) : node(draw_follower(dice)) {}

  std::uint64_t leader() const { return term % 2 == 1 ? 1 : 3; }

  // The data depends on the term, because two leaders may serialize the same state differently.
  SnapshotPtr snapshot_at(std::uint64_t index) const {
    std::string data((index * 5 + term * 3) % 14, '\0');
    for (std::size_t i = 0; i < data.size(); ++i) data[i] = static_cast<char>(i * (index + term));
    return snapshot({index, term_at(index)}, voters_up_to(3 + index % 2), data);
  }

  // Is the snapshot unnecessary? The contract: "The follower may have committed the snapshot's last
  // entry, or have it in its log."
  bool has_entry(std::uint64_t index) {
    const Glance now = node.glance();
    if (Index{index} <= now.commit) return true;
    return Index{index} <= now.last.index && node->entry(Index{index}).term == Term{term_at(index)};
  }

  void count(std::string_view operation) {
    const bool collects = collected_term != 0;
    const bool is_needed = collects && !has_entry(collected_index);
    collecting_reach.count(
        operation, Kinds{{"nothing is collected", !collects},
                         {"a snapshot without bytes so far", is_needed && collected_bytes == 0},
                         {"a part of a snapshot", is_needed && collected_bytes > 0},
                         {"the pieces are of an earlier term", collects && collected_term < term},
                         {"the pieces are no longer needed", collects && !is_needed},
                         {"a snapshot was installed", installed != nullptr}});
  }

  void check_agreement(const std::vector<Message>& replies, std::uint64_t index) const {
    check(replies.size() == 1 && replies[0].type == MessageType::append_response &&
              replies[0].is_granted && replies[0].log_index >= Index{index},
          numbered("the only answer is an append_response that agrees up to entry ", index));
  }

  void receive_piece(Dice& dice) {
    const std::uint64_t commit = node.glance().commit.value();
    const bool goes_on = collected_term != 0 && !dice.one_in(3);
    const std::uint64_t index =
        goes_on ? collected_index : std::max<std::uint64_t>(commit, 2) - 1 + dice.below(8);
    const SnapshotPtr whole = snapshot_at(index);
    const bool is_collected = collected_term == term && index == collected_index;
    const std::uint64_t expected_offset = is_collected ? collected_bytes : 0;
    const std::uint64_t offset = dice.one_in(3) && !whole->data.is_empty()
                                     ? dice.below(whole->data.size())
                                     : expected_offset;
    const Message it = piece(leader(), term, *whole, offset, 1 + dice.below(4));
    step(numbered("node ", leader()) + numbered(" sends in term ", term) +
         numbered(" the bytes from ", offset) + numbered(" until ", offset + it.chunk.size()) +
         numbered(" of ", whole->data.size()) + numbered(", of its snapshot of entry ", index));
    const bool is_older = collected_term == term && index < collected_index;
    highest_index = std::max(highest_index, index);
    if (has_entry(index)) {
      count("a piece that needs no data");
      const std::vector<Message> replies = node.receive(it);
      // The follower does not need this snapshot. If a newer snapshot was already sent in this
      // term, the contract does not say whether the follower acknowledges the piece or ignores it.
      if (index == highest_index || !replies.empty()) check_agreement(replies, index);
    } else if (is_older) {
      count("a piece of an older snapshot");
      check(node.receive(it).empty(), "a piece of an older snapshot gets no answer");
    } else {
      count(!is_collected               ? "a piece of a newer snapshot"
            : offset == expected_offset ? "a piece that continues"
                                        : "a piece at another offset");
      collected_term = term;
      collected_index = index;
      collected_bytes = expected_offset;
      collect(it, whole);
    }
  }

  // The contract: "It accepts a piece only if it begins where the collected bytes end. It answers
  // every piece of the collected snapshot."
  void collect(const Message& it, const SnapshotPtr& whole) {
    const std::vector<Message> replies = node.receive(it);
    const bool is_accepted = it.offset == collected_bytes;
    if (is_accepted) collected_bytes += it.chunk.size();
    if (is_accepted && it.is_last) {
      installed = whole;
      collected_term = 0;
      return check_agreement(replies, collected_index);
    }
    REQUIRE(replies.size() == 1);
    const Message& reply = replies[0];
    check(reply.type == MessageType::chunk_response && reply.to == it.from,
          "the sender of the piece gets a chunk_response");
    REQUIRE(reply.log_index == Index{collected_index});
    REQUIRE(reply.offset == collected_bytes);
  }

  // "A malformed piece may have no snapshot. It installs nothing, and needs no answer."
  void receive_malformed(Dice& dice) {
    count("a malformed piece");
    step("a piece without a snapshot arrives");
    Message it = install(leader(), term, nullptr);
    it.offset = collected_bytes;
    it.chunk = Bytes("?");
    it.is_last = dice.one_in(2);
    node.receive(it);
  }

  void receive_entries(Dice& dice) {
    const std::uint64_t after = node.glance().commit.value();
    std::vector<std::uint64_t> terms(1 + dice.size(5));
    for (std::size_t i = 0; i < terms.size(); ++i) terms[i] = term_at(after + 1 + i);
    const std::uint64_t commit = after + dice.size(terms.size());
    count("entries");
    step(numbered("the entries up to ", after + terms.size()) +
         numbered(" arrive, with commit ", commit));
    node.receive(append(leader(), term, {after, term_at(after)}, log(after + 1, terms), commit));
  }

  // Starts a new term. Its leader may be the same node as before.
  void change_leader(Dice& dice) {
    count("a new leader");
    term += 1 + dice.below(2);
    highest_index = 0;
    step(numbered("node ", leader()) + numbered(" leads term ", term));
  }

  void restart(Dice& dice) {
    if (!dice.one_in(3)) return;
    count("restart");
    step("the follower restarts");
    node = Solo(node.config(), node.disk);
    collected_term = 0;
    installed = nullptr;
  }

  void compare() {
    node.pump();
    node.sent();
    if (installed == nullptr)
      return check(node.installed == nullptr, "no snapshot is installed before it is complete");
    check(node.installed != nullptr && *node.installed == *installed,
          "the installed snapshot is that of entry " + to_string(installed->index) +
              ", with the leader's term, configuration and bytes");
  }
};

}  // namespace

TEST_CASE("3h.53 Among pieces of any snapshots and leaders, a follower collects only the newest",
          "[3h.53]") {
  using M = CollectingModel;
  check_sequences<M>({&M::receive_piece, &M::receive_piece, &M::receive_piece, &M::receive_piece,
                      &M::receive_malformed, &M::receive_entries, &M::change_leader, &M::restart},
                     12'000, Shrink::numbers);
}
