// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3f: which changes a leader takes, and by which entries they come about (paper, 6).
#include <testkit/catch.hpp>
#include <testkit/raft/changing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/rule.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::EntryKind;
using patina::raft::Refusal;

TEST_CASE(
    "3f.01 A configuration that names no voter, names a node twice or changes nothing is refused",
    "[3f.01]") {
  Solo node = changing_leader(3);
  const std::uint64_t last = end_of(node);
  step("ask for invalid configurations, and for the current one");
  CHECK(ask(node, {}).refusal == Refusal::invalid);
  CHECK(ask(node, voters({1, 3, 2})).refusal == Refusal::invalid);
  CHECK(ask(node, voters({1, 2, 2})).refusal == Refusal::invalid);
  CHECK(ask(node, voters({0, 1, 2})).refusal == Refusal::invalid);
  CHECK(ask(node, joint({1, 2, 3}, {1, 2})).refusal == Refusal::invalid);
  CHECK(ask(node, with_learners(voters({1, 2}), {5, 4})).refusal == Refusal::invalid);
  CHECK(ask(node, with_learners(voters({1, 2}), {2, 3})).refusal == Refusal::invalid);
  CHECK(ask(node, voters({1, 2, 3})).refusal == Refusal::invalid);
  CHECK(end_of(node) == last);
  step("ask a follower for a valid configuration");
  Solo follower(2, 3, changing());
  follower.become_follower_of(1, 1);
  CHECK(ask(follower, voters({1, 2})).refusal == Refusal::not_leader);
}

TEST_CASE("3f.02 A new leader changes nothing before it has committed an entry of its own term "
          "(Ongaro, 2015)",
          "[3f.02]") {
  step("node 1 has an entry of term 1, wins term 2, and is asked for a change");
  Solo node = Solo::with(1, 3, changing(), 1, raft::log(1, {1}));
  node.become_leader();
  const std::uint64_t last = end_of(node);
  CHECK(ask(node, voters({1, 2, 3, 4})).refusal == Refusal::busy);
  CHECK(end_of(node) == last);
  step("the leader's own first entry is committed");
  agree(node, {2});
  REQUIRE(commit_of(node) == last);
  CHECK(ask(node, voters({1, 2, 3, 4})).is_taken());
}

TEST_CASE("3f.03 A second change waits until both entries of the first are committed (paper, 6)",
          "[3f.03]") {
  Solo node = changing_leader(3);
  step("ask for a change, and for another one before the first entry of the change is committed");
  CHECK(ask(node, voters({1, 2, 3, 4})).is_taken());
  CHECK(ask(node, voters({1, 2})).refusal == Refusal::busy);
  step("the first entry of the change is committed, and the second is not");
  agree(node, {2, 3});
  CHECK(ask(node, voters({1, 2})).refusal == Refusal::busy);
  step("the second entry is committed, too");
  agree(node, {2, 3});
  CHECK(ask(node, voters({1, 2})).is_taken());
}

TEST_CASE("3f.04 Voters change by way of a joint configuration, which the leader uses at once",
          "[3f.04]") {
  Solo node = changing_leader(3);
  const std::uint64_t last = end_of(node);
  step("ask for node 4 in place of node 3");
  const patina::raft::Proposed proposed = ask(node, voters({1, 2, 4}));
  REQUIRE(proposed.is_taken());
  CHECK(proposed.first == Index{last + 1});
  REQUIRE(end_of(node) == last + 1);
  const Entry entry = node.entries().back();
  CHECK(entry.kind == EntryKind::configuration);
  CHECK(entry.term == node.term());
  CHECK(entry.data == joint({1, 2, 3}, {1, 2, 4}).encode());
  CHECK(node.status().configuration == joint({1, 2, 3}, {1, 2, 4}));
  step("the joint entry was sent to all old and new voters");
  for (const std::uint64_t other : {2, 3, 4}) {
    const std::vector<Message> sent = node.sent_to(other);
    REQUIRE(!sent.empty());
    CHECK(sent.back().type == MessageType::append_entries);
  }
}

TEST_CASE("3f.05 During a change, an entry is committed only with both majorities (paper, 6)",
          "[3f.05]") {
  const auto change = [] {
    Solo node = changing_leader(3);
    REQUIRE(ask(node, voters({1, 4, 5})).is_taken());
    return node;
  };
  step("all new voters have the joint entry, but only the leader of the old voters has it");
  Solo node = change();
  const std::uint64_t entry = end_of(node);
  agree(node, {4, 5});
  CHECK(commit_of(node) < entry);
  step("one more of the old voters has it");
  node.receive(accept(2, node.term().value(), entry));
  CHECK(commit_of(node) >= entry);
  step("the other way round: first the old voters have it, and then the new ones");
  Solo other = change();
  agree(other, {2, 3});
  CHECK(commit_of(other) < entry);
  other.receive(accept(4, other.term().value(), entry));
  CHECK(commit_of(other) >= entry);
}

TEST_CASE("3f.06 The leader appends the new configuration only when the joint one is committed",
          "[3f.06]") {
  Solo node = changing_leader(3);
  node.propose("x");
  REQUIRE(ask(node, voters({1, 2, 4})).is_taken());
  const std::uint64_t entry = end_of(node);
  step("the command before the change is committed by both majorities");
  node.receive(accept(2, node.term().value(), entry - 1));
  node.receive(accept(4, node.term().value(), entry - 1));
  REQUIRE(commit_of(node) == entry - 1);
  CHECK(end_of(node) == entry);
  step("a majority of the old or of the new voters has the joint entry");
  agree(node, {4});
  CHECK(end_of(node) == entry);
  step("both majorities have the joint entry");
  node.receive(accept(2, node.term().value(), entry));
  REQUIRE(end_of(node) == entry + 1);
  CHECK(node.entries().back().data == voters({1, 2, 4}).encode());
  CHECK(node.status().configuration == voters({1, 2, 4}));
  CHECK(commit_of(node) == entry);
  step("a majority of the new voters commits the second entry, and the change is done");
  agree(node, {4});
  CHECK(commit_of(node) == entry + 1);
  CHECK(end_of(node) == entry + 1);
}

TEST_CASE(
    "3f.07 A learner is added or removed by one entry, gets every entry, and counts in no majority",
    "[3f.07]") {
  Solo node = changing_leader(3);
  const Configuration wanted = with_learners(voters({1, 2, 3}), {4, 5});
  step("ask for two learners");
  REQUIRE(ask(node, wanted).is_taken());
  const std::uint64_t entry = end_of(node);
  CHECK(node.status().configuration == wanted);
  CHECK(!node.sent_to(4).empty());
  step("both learners have the entry, and no other voter has it");
  agree(node, {4, 5});
  CHECK(commit_of(node) < entry);
  step("another voter has the entry");
  agree(node, {2});
  CHECK(commit_of(node) == entry);
  CHECK(end_of(node) == entry);
  step("the learners also get a command");
  static_cast<void>(node.sent());
  node.propose("x");
  const std::vector<Message> sent = node.sent_to(4);
  REQUIRE(!sent.empty());
  REQUIRE(!sent.back().entries.empty());
  CHECK(sent.back().entries.back() == node.entries().back());
}

TEST_CASE("3f.08 A voter that becomes a learner still votes until the change is done", "[3f.08]") {
  Solo node = changing_leader(3);
  step("node 3 is to become a learner; until then it counts among the old voters");
  REQUIRE(ask(node, with_learners(voters({1, 2}), {3})).is_taken());
  const std::uint64_t entry = end_of(node);
  CHECK(node.status().configuration == with_learners(joint({1, 2, 3}, {1, 2}), {3}));
  agree(node, {3});
  CHECK(commit_of(node) < entry);
  node.receive(accept(2, node.term().value(), entry));
  CHECK(commit_of(node) == entry);
  CHECK(node.status().configuration == with_learners(voters({1, 2}), {3}));
  step_about("raft.learners", "the change is done; a command that only 3 has is not committed");
  agree(node, {2, 3});
  node.propose("x");
  agree(node, {3});
  CHECK(commit_of(node) < end_of(node));
  agree(node, {2});
  CHECK(commit_of(node) == end_of(node));
}
