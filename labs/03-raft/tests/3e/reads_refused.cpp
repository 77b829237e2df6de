// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3e, reads at who does not lead, no longer, or only just.
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/reading.hpp>
#include <testkit/raft/solo.hpp>

using namespace testkit;
using namespace testkit::raft;

namespace {

// Lets all that the node has ready be written, and nothing be applied, and node 2 answer what it is
// sent. Returns how many reads are answered.
std::size_t reads_when_written(Solo& node) {
  std::size_t reads = 0;
  for (int turn = 0; turn < 10 && node->has_ready(); ++turn) {
    const Ready ready = node->ready();
    reads += ready.reads.size();
    node->persisted(ready.number);
    for (const Message& message : ready.now)
      if (message.to == NodeId{2}) node->step(to_node(node, echo(node, 2, message.round)));
  }
  return reads;
}

}  // namespace

TEST_CASE("3e.08 A new leader answers no read before an entry of its own term is committed "
          "(paper, section 8)",
          "[3e.08]") {
  step("node 1 has an entry of term 1 and wins term 2");
  Solo node = Solo::with(1, 3, reading(), 1, raft::log(1, {1}));
  node.become_leader();
  step("ask for a read; node 2 hears the leader, and has not written its entry yet");
  node->read_index(1);
  node.pump();
  node.receive(accept(2, node.term().value(), 1));
  node.receive(accept(3, node.term().value(), 1));
  CHECK(node.reads.empty());
  step("node 2 has written it, and hears the question");
  node.receive(accept(2, node.term().value(), last_of(node)));
  node.receive(accept(2, node.term().value(), last_of(node)));
  REQUIRE(node.reads.size() == 1);
  CHECK(node.reads[0].index >= Index{2});
}

TEST_CASE("3e.09 A follower refuses a read", "[3e.09]") {
  Solo node(1, 3, reading());
  node.become_follower_of(2, 1);
  step("ask a follower for a read");
  node->read_index(9);
  node.pump();
  REQUIRE(node.reads.size() == 1);
  CHECK(node.reads[0].context == 9);
  CHECK(node.reads[0].is_refused);
}

TEST_CASE("3e.10 A deposed leader refuses all waiting reads, and answers none of them later",
          "[3e.10]") {
  Solo node = reading_leader(3);
  const std::uint64_t term = node.term().value();
  step("ask for two reads, then a leader of a newer term is heard");
  node->read_index(1);
  node->read_index(2);
  node.pump();
  node.receive(append(3, term + 1, {last_of(node), term}));
  REQUIRE(node.reads.size() == 2);
  CHECK(node.reads[0].is_refused);
  CHECK(node.reads[1].is_refused);
  step("a late answer to the question arrives");
  node.receive(accept(2, term, last_of(node)));
  CHECK(node.reads.size() == 2);
}

TEST_CASE("3e.11 A leader that is the only voter answers a read at once", "[3e.11]") {
  Solo node(1, 1, reading());
  node.tick_until(Role::leader);
  step("ask the only voter for a read");
  node->read_index(4);
  node.pump();
  REQUIRE(node.reads.size() == 1);
  CHECK(!node.reads[0].is_refused);
}

TEST_CASE(
    "3e.12 A leader answers a read only after it has applied the entries that the read must see",
    "[3e.12]") {
  Solo node = reading_leader(3);
  node.is_written_at_once = false;
  step("a command is committed, and not applied yet");
  node.propose("x");
  Ready written = node.ready();
  node.finish(written);
  node.receive(accept(2, node.term().value(), last_of(node)));
  Ready committed = node->ready();
  REQUIRE(!committed.committed.is_empty());
  node->persisted(committed.number);
  step("ask for a read; node 2 answers the question");
  node->read_index(1);
  CHECK(reads_when_written(node) == 0);
  step("now it is applied");
  node->applied(committed.committed.last);
  node.is_written_at_once = true;
  node.pump();
  node.receive(accept(2, node.term().value(), last_of(node)));
  REQUIRE(node.reads.size() == 1);
  CHECK(node.reads[0].index >= committed.committed.last);
}

TEST_CASE(
    "3e.41 A read's index is a commit_index, so the read does not wait for uncommitted entries "
    "(thesis 6.4)",
    "[3e.41]") {
  Solo node = reading_leader(3);
  step("entry 1 is committed and entry 2 is not; ask for a read");
  node.propose("x");
  node->read_index(7);
  node.pump();
  step("node 2 echoes the round, but has only entry 1");
  node.receive(accept(2, 1, 1));
  CHECK(node.reads == std::vector<patina::raft::ReadState>{{7, Index{1}, false}});
  step("after another leader has sent a read's round, entry 2 is committed, but not applied");
  Solo slow = reading_leader(3);
  slow.is_machine_slow = true;
  slow.propose("x");
  const std::uint64_t old_round = round_to(slow, 2);
  slow->read_index(8);
  slow.pump();
  slow.receive(echo(slow, 2, old_round));
  step("node 3 echoes the read's round; the read needs only entry 1");
  slow.receive(accept(3, 1, 1));
  CHECK(slow.reads == std::vector<patina::raft::ReadState>{{8, Index{1}, false}});
}

TEST_CASE("3e.42 A candidate refuses reads too, and a refused read has its context and no index",
          "[3e.42]") {
  step("ask a candidate with a committed entry for a read");
  Solo candidate = Solo::with(1, 3, reading(), 1, raft::log(1, {1}));
  candidate.receive(append(2, 1, {1, 1}, {}, 1));
  candidate.become_candidate();
  candidate->read_index(4);
  candidate.pump();
  REQUIRE(candidate.reads.size() == 1);
  CHECK(candidate.reads[0].is_refused);
  CHECK(candidate.reads[0].index == Index{0});
  step("a leader has sent the round for read 5, and is deposed");
  Solo leader = reading_leader(3);
  leader->read_index(5);
  leader.receive(no_vote(2, 2));
  REQUIRE(leader.reads.size() == 1);
  CHECK(leader.reads[0].context == 5);
  CHECK(leader.reads[0].index == Index{0});
}

TEST_CASE(
    "3e.43 A commit_index of an earlier term is not enough for a new leader's reads (paper, "
    "section 8)",
    "[3e.43]") {
  Solo node = Solo::with(1, 3, reading(), 1, raft::log(1, {1, 1}));
  node.receive(append(2, 1, {2, 1}, {}, 1));
  step("a node knows that entry 1 of 2 is committed, wins term 2, and is asked for a read");
  node.become_leader();
  node->read_index(1);
  node.pump();
  step("node 2 echoes the round, but does not have the leader's own entry");
  node.receive(accept(2, 2, 2));
  CHECK(node.reads == std::vector<patina::raft::ReadState>{});
}
