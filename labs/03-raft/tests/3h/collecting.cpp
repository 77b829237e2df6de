// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3h: a follower that gets a snapshot in pieces.
#include <testkit/catch.hpp>
#include <testkit/raft/pieces.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/spoken.hpp>
#include <testkit/sequences.hpp>

#include <patina/base/random.hpp>

#include <string>
#include <vector>

using namespace testkit;
using namespace testkit::raft;

namespace {

const auto ten = snapshot({9, 3}, voters_up_to(3), "0123456789");

// Node 1 in term 4, with a log of these terms, of which `commit` are committed by leader 2.
Solo follower(const std::vector<std::uint64_t>& terms, std::uint64_t commit = 0) {
  Solo node = Solo::with(1, 3, asynchronous(), 4, log(1, terms));
  if (commit > 0) node.receive(append(2, 4, {commit, terms[commit - 1]}, {}, commit));
  node.sent();
  return node;
}

void expect_has(const Message& answer, std::uint64_t bytes) {
  CHECK(answer.type == MessageType::chunk_response);
  CHECK(answer.log_index == Index{9});
  CHECK(answer.offset == bytes);
}

// All entries are of term 1, so a snapshot needs no data iff the log reaches its index.
struct CollectorModel {
  Solo node = follower({1, 1}, 2);
  std::uint64_t term = 4;
  std::uint64_t last = 2;
  std::uint64_t collected_index = 0;  // 0: no snapshot is being collected
  std::uint64_t collected_bytes = 0;

  void receive(std::uint64_t index, std::uint64_t offset) {
    step(numbered("receive 4 of 12 bytes, at offset ", offset) +
         numbered(", of a snapshot of entry ", index));
    std::string data(12, ' ');
    for (std::size_t i = 0; i < data.size(); ++i)
      data[i] = static_cast<char>('a' + (i + index + 7 * term) % 26);
    const auto whole = snapshot({index, 1}, voters_up_to(3), data);
    const std::vector<Message> replies = node.receive(piece(2, term, *whole, offset, 4));
    if (index < collected_index) {
      // An older snapshot that needs no data may be ignored, or passed on.
      if (index > last) REQUIRE(replies == std::vector<Message>{});
      return;
    }
    REQUIRE(replies.size() == 1);
    if (index > last) collect(*whole, offset);
    const bool has_all = index <= last;
    REQUIRE(replies[0].type ==
            (has_all ? MessageType::append_response : MessageType::chunk_response));
    if (has_all) return;
    REQUIRE(replies[0].log_index == Index{index});
    REQUIRE(replies[0].offset == collected_bytes);
  }

  void collect(const patina::raft::Snapshot& whole, std::uint64_t offset) {
    if (whole.index > Index{collected_index}) collected_bytes = 0;
    collected_index = whole.index.value();
    if (offset == collected_bytes) collected_bytes += 4;
    if (collected_bytes < whole.data.size()) return;
    REQUIRE(node.installed != nullptr);
    REQUIRE(node.installed->data == whole.data);
    last = collected_index;
    collected_index = collected_bytes = 0;
  }

  void next_piece(Dice&) {
    receive(collected_index == 0 ? last + 2 : collected_index, collected_bytes);
  }

  void any_piece(Dice& dice) {
    const std::uint64_t index = last - 1 + dice.below(5);
    receive(index, 4 * dice.below(3));
  }

  void add_entry(Dice& dice) {
    const std::uint64_t commit = dice.one_in(2) ? last + 1 : 0;
    step(numbered("receive entry ", last + 1) + numbered(", with commit ", commit));
    node.receive(append(2, term, {last, 1}, log(last + 1, {1}), commit));
    ++last;
  }

  void change_term(Dice&) {
    step(numbered("the same node leads again, in term ", ++term));
    collected_index = collected_bytes = 0;
  }

  void compare() {
    node.sent();
    REQUIRE(node.glance().last.index == Index{last});
  }
};

}  // namespace

TEST_CASE("3h.22 A follower collects the pieces, and installs them with the last one (Figure 13)",
          "[3h.22]") {
  Solo node = follower({1, 1}, 2);
  expect_has(node.answer(piece(2, 4, *ten, 0, 4)), 4);
  expect_has(node.answer(piece(2, 4, *ten, 4, 4)), 8);
  step("nothing has changed yet");
  CHECK(node.installed == nullptr);
  CHECK(node.status().last == LastEntry{Index{2}, Term{1}});
  const Message answer = node.answer(piece(2, 4, *ten, 8, 4));
  CHECK(answer.type == MessageType::append_response);
  CHECK(answer.is_granted);
  CHECK(answer.log_index == Index{9});
  REQUIRE(node.installed != nullptr);
  CHECK(*node.installed == *ten);
  CHECK(node.status().last == LastEntry{Index{9}, Term{3}});
  step("entries go on behind it");
  CHECK(node.answer(append(2, 4, {9, 3}, log(10, {4}))).log_index == Index{10});
}

TEST_CASE("3h.23 A follower takes only a piece that continues its bytes, and takes it only once",
          "[3h.23]") {
  Solo node = follower({1, 1}, 2);
  step("a piece from the middle arrives, then the first one twice, and then a later one");
  expect_has(node.answer(piece(2, 4, *ten, 4, 4)), 0);
  expect_has(node.answer(piece(2, 4, *ten, 0, 4)), 4);
  expect_has(node.answer(piece(2, 4, *ten, 0, 4)), 4);
  step("the last piece without the one before it installs nothing");
  expect_has(node.answer(piece(2, 4, *ten, 8, 4)), 4);
  CHECK(node.installed == nullptr);
  step("the second piece arrives");
  expect_has(node.answer(piece(2, 4, *ten, 4, 4)), 8);
  step("a late copy of the first piece arrives: the eight collected bytes stay");
  const Message reply = node.answer(piece(2, 4, *ten, 0, 4));
  REQUIRE(reply.offset == 8);
  expect_has(reply, 8);
  step("the last piece arrives");
  node.receive(piece(2, 4, *ten, 8, 4));
  REQUIRE(node.installed != nullptr);
  CHECK(*node.installed == *ten);
}

TEST_CASE("3h.24 Pieces of two snapshots never mix: the newer leader's or the newer one counts",
          "[3h.24]") {
  const auto newer = snapshot({12, 4}, voters_up_to(3), "abcdefghij");
  const auto other = snapshot({9, 3}, voters_up_to(3), "ABCDEFGHIJ");
  Solo node = follower({1, 1}, 2);
  expect_has(node.answer(piece(2, 4, *ten, 0, 4)), 4);
  step("the same leader sends a newer snapshot: the follower begins again");
  CHECK(node.answer(piece(2, 4, *newer, 4, 4)).offset == 0);
  CHECK(node.answer(piece(2, 4, *newer, 0, 4)).offset == 4);
  step("a late piece of the older snapshot changes nothing");
  node.receive(piece(2, 4, *ten, 4, 4));
  CHECK(node.answer(piece(2, 4, *newer, 4, 4)).offset == 8);
  step("a new leader sends a snapshot with the same index but other bytes");
  expect_has(node.answer(piece(3, 5, *other, 4, 4)), 0);
  expect_has(node.answer(piece(3, 5, *other, 0, 4)), 4);
  expect_has(node.answer(piece(3, 5, *other, 4, 4)), 8);
  node.receive(piece(3, 5, *other, 8, 4));
  REQUIRE(node.installed != nullptr);
  CHECK(*node.installed == *other);
}

TEST_CASE("3h.25 A piece is answered at once, and the whole snapshot when it is on disk",
          "[3h.25]") {
  Solo node = follower({1, 1}, 2);
  node.is_written_at_once = false;
  spoken(node);
  step("entries are being written");
  node.receive(append(2, 4, {2, 1}, log(3, {4})));
  Said entries = begin_to_write(node);
  node.receive(piece(2, 4, *ten, 0, 8));
  Said answer = begin_to_write(node);
  CHECK(of_type(answer.before, MessageType::chunk_response).size() == 1);
  node.receive(piece(2, 4, *ten, 8, 8));
  Said whole = begin_to_write(node);
  CHECK(whole.ready.is_install);
  CHECK(of_type(whole.before, MessageType::append_response) == std::vector<Message>{});
  for (Said* each : {&entries, &answer}) end_writing(node, *each);
  const auto after = of_type(end_writing(node, whole), MessageType::append_response);
  REQUIRE(after.size() == 1);
  CHECK(after[0].log_index == Index{9});
  step("the answer to a piece waits until the node's term is on disk");
  node.receive(piece(3, 7, *snapshot({20, 6}, voters_up_to(3), "0123456789"), 0, 4));
  Said term = begin_to_write(node);
  CHECK(of_type(term.before, MessageType::chunk_response) == std::vector<Message>{});
  CHECK(of_type(end_writing(node, term), MessageType::chunk_response).size() == 1);
}

TEST_CASE("3h.26 A follower that already has the snapshot's entries agrees after one piece",
          "[3h.26]") {
  Solo node = follower({1, 1, 2, 2, 3, 3}, 4);
  step("four entries are committed");
  Message answer = node.answer(piece(2, 4, *snapshot({3, 2}, voters_up_to(3), "0123456789"), 4, 4));
  CHECK(answer.type == MessageType::append_response);
  CHECK(answer.is_granted);
  CHECK(answer.log_index >= Index{3});
  step("five are in the log");
  answer = node.answer(piece(2, 4, *snapshot({5, 3}, voters_up_to(3), "0123456789"), 0, 4));
  CHECK(answer.type == MessageType::append_response);
  CHECK(answer.is_granted);
  CHECK(node.status().commit == Index{5});
  CHECK(node.status().last == LastEntry{Index{6}, Term{3}});
  CHECK(node.installed == nullptr);
}

TEST_CASE("3h.27 A receiver that restarts in the middle collects the pieces from the beginning",
          "[3h.27]") {
  step("a follower has 8 of 10 bytes, restarts, and gets the last piece first");
  Solo node = follower({1, 1}, 2);
  node.receive(piece(2, 4, *ten, 0, 8));
  Solo again(node.config(), node.disk);
  CHECK(again.status().last == LastEntry{Index{2}, Term{1}});
  expect_has(again.answer(piece(2, 4, *ten, 8, 8)), 0);
  CHECK(again.installed == nullptr);
  again.receive(piece(2, 4, *ten, 0, 8));
  again.receive(piece(2, 4, *ten, 8, 8));
  REQUIRE(again.installed != nullptr);
  CHECK(*again.installed == *ten);
}

TEST_CASE("3h.28 A snapshot is installed whole or not at all, in whatever order its pieces arrive",
          "[3h.28]") {
  step("random pieces of four snapshots arrive, some with a wrong offset or without a snapshot");
  patina::base::Random random(7);
  const std::vector<patina::raft::SnapshotPtr> all = {
      ten, snapshot({14, 4}, voters_up_to(3), "abcdefghijklm"),
      snapshot({6, 3}, voters_up_to(3), ""), snapshot({9, 3}, voters_up_to(3), "9876543210")};
  for (int world = 0; world < 200; ++world) {
    Solo node = follower({1, 1, 2, 2}, 2);
    for (int i = 0; i < 60; ++i) {
      // The last one is a newer leader's; the others come in any order.
      const std::uint64_t which = random.chance(1, 30) ? 3 : random.below(3);
      const std::uint64_t size = all[which]->data.size();
      const std::uint64_t length = 1 + random.below(5), offset = random.below(size + 1);
      Message message = piece(which == 3 ? 3 : 2, which == 3 ? 5 : 4, *all[which], offset, length);
      if (random.chance(1, 10)) message.offset = random.next();
      if (random.chance(1, 20)) message.snapshot = nullptr;
      if (message.offset > size) message.is_last = true;
      const auto before = node.installed;
      node.receive(message);
      if (node.installed == before) continue;
      CHECK(*node.installed == *all[which]);
    }
  }
  using M = CollectorModel;
  check_sequences<M>({&M::next_piece, &M::any_piece, &M::add_entry, &M::change_term}, 4000,
                     Shrink::numbers);
}

TEST_CASE(
    "3h.47 A follower needs no data for a snapshot before its base, but does for one that "
    "conflicts with its log",
    "[3h.47]") {
  Solo node = follower({1, 1, 2, 2, 2, 2, 2, 2, 2, 2}, 5);
  node->compact(Index{5}, Bytes("state"));
  node.pump();
  step("a log's base is entry 5; a piece from the middle of a snapshot of entry 3 arrives");
  const Message old =
      node.answer(piece(2, 4, *snapshot({3, 2}, voters_up_to(3), "0123456789"), 4, 4));
  CHECK(old.type == MessageType::append_response);
  step("the log has entry 9 of term 2; the first piece of a snapshot of 9:3 arrives");
  expect_has(node.answer(piece(2, 4, *ten, 0, 4)), 4);
  CHECK(node.status().snapshot_index == Index{5});
}
