// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3f: leaders that are left out, nodes that are outside, and nodes that come back (thesis, 4.2.2).
#include <testkit/catch.hpp>
#include <testkit/notes.hpp>
#include <testkit/raft/changing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/rule.hpp>

using namespace testkit;
using namespace testkit::raft;

namespace {

// A leader of 1, 2, 3 that has just appended the configuration 2, 3, 4; nobody else has it yet.
Solo leader_left_out() {
  Solo node = changing_leader(3);
  REQUIRE(ask(node, voters({2, 3, 4})).is_taken());
  agree(node, {2, 3});
  REQUIRE(node.status().configuration == voters({2, 3, 4}));
  REQUIRE(commit_of(node) + 1 == end_of(node));
  return node;
}

}  // namespace

TEST_CASE(
    "3f.14 A leader that a change removes goes on leading, but does not count itself (thesis "
    "4.2.2)",
    "[3f.14]") {
  Solo node = leader_left_out();
  const std::uint64_t entry = end_of(node);
  CHECK(node.role() == Role::leader);
  step("one of the three new voters has the entry");
  agree(node, {2});
  CHECK(commit_of(node) < entry);
  CHECK(node.role() == Role::leader);
  step("a second one has it");
  agree(node, {4});
  CHECK(commit_of(node) == entry);
}

TEST_CASE(
    "3f.15 When its removal is committed, a leader tells the others, steps down, and never stands "
    "again",
    "[3f.15]") {
  Solo node = leader_left_out();
  const std::uint64_t entry = end_of(node);
  const Term term = node.term();
  agree(node, {2});
  static_cast<void>(node.sent());
  step("a majority of the new voters has the entry that removes the leader");
  node.receive(accept(3, term.value(), entry));
  CHECK(node.role() == Role::follower);
  CHECK(node.glance().leader == patina::raft::no_node);
  CHECK(node.term() == term);
  for (const std::uint64_t other : {2, 3, 4}) {
    const std::vector<Message> sent = node.sent_to(other);
    REQUIRE(!sent.empty());
    CHECK(sent.back().commit == Index{entry});
  }
  step_about("raft.outsiders", "ten election time-outs pass");
  node.tick(10 * node.config().election_ticks_max);
  CHECK(node.role() == Role::follower);
  CHECK(node.sent() == std::vector<Message>{});
  step("another leader takes a command after its removal, and only the removal is committed");
  Solo busy = leader_left_out();
  busy.propose("x");
  for (const std::uint64_t other : {2, 3}) busy.receive(accept(other, term.value(), entry));
  CHECK(busy.role() == Role::follower);
  step_about("raft.read-refused", "a read waits while a third leader's removal is committed");
  Solo asked = leader_left_out();
  agree(asked, {2});
  asked->read_index(7);
  asked.pump();
  agree(asked, {3});
  CHECK(asked.reads == std::vector<patina::raft::ReadState>{{7, Index{}, true}});
}

TEST_CASE(
    "3f.16 A node that may be the only one with the entry that removes it still stands, without "
    "its own vote (thesis 4.2.2)",
    "[3f.16]") {
  Solo node = leader_left_out();
  step("the leader crashes before anybody else has that entry, and comes back");
  Solo again(node.config(), node.disk);
  REQUIRE(again.status().configuration == voters({2, 3, 4}));
  again.become_candidate();
  step("one of three votes for it: that is no majority");
  again.receive(vote(2, again.term().value()));
  CHECK(again.role() == Role::candidate);
  step("a second node votes for it");
  again.receive(vote(4, again.term().value()));
  CHECK(again.role() == Role::leader);
  step_about("raft.leader-leaves", "its entries are committed, so it may step down");
  agree(again, {2, 4});
  CHECK(again.role() == Role::follower);
  CHECK(commit_of(again) == end_of(again));
}

TEST_CASE("3f.17 A spare and a learner take what a leader sends, and never stand", "[3f.17]") {
  Solo node(4, 3, changing());
  step("node 4 does not belong to the cluster of 1, 2 and 3, and hears from no node");
  node.tick(10 * node.config().election_ticks_max);
  CHECK(node.role() == Role::follower);
  CHECK(node.sent() == std::vector<Message>{});
  step("node 4 gets an old configuration without it, and then becomes a learner");
  CHECK(node.answer(append(1, 1, {}, {configured(1, 1, voters({1, 2})), entry(2, 1, "x")}, 0))
            .is_granted);
  node.tick(10 * node.config().election_ticks_max);
  CHECK(node.role() == Role::follower);
  CHECK(node.answer(append(1, 1, {2, 1}, {configured(3, 1, with_learners(voters({1, 2}), {4}))}, 3))
            .is_granted);
  CHECK(node.applied.size() == 3);
  node.tick(10 * node.config().election_ticks_max);
  CHECK(node.role() == Role::follower);
  CHECK(node.sent(MessageType::pre_vote) == std::vector<Message>{});
  CHECK(node.sent(MessageType::request_vote) == std::vector<Message>{});
}

TEST_CASE(
    "3f.18 When a removed node comes back, its earlier acknowledgements no longer count "
    "(raft-rs #571)",
    "[3f.18]") {
  Solo node = changing_leader(3);
  step("node 3 acknowledges a command, and its answer is delayed");
  node.propose("x");
  const std::vector<Message> sent = node.sent_to(3);
  REQUIRE(!sent.empty());
  Message late = accept(3, node.term().value(), end_of(node));
  late.round = sent.back().round;
  late.session = sent.back().session;
  step("node 3 is removed, loses its disk, and is added again");
  REQUIRE(ask(node, voters({1, 2})).is_taken());
  agree(node, {2});
  agree(node, {2});
  REQUIRE(ask(node, voters({1, 2, 3})).is_taken());
  const std::vector<Message> first = node.sent_to(3);
  REQUIRE(!first.empty());
  add_note("node 3 had session " + std::to_string(late.session) +
           " before its removal, and has session " + std::to_string(first.back().session) + " now");
  if (late.session == first.back().session)
    add_note("the sessions are equal, so the leader cannot tell the old answer from a new one");
  step("now the old answer arrives, and then node 3 answers that its log is empty");
  node.receive(late);
  node.receive(refuse(3, node.term().value(), first.back().log_index.value(), {1, 0}));
  const std::vector<Message> again = node.sent_to(3);
  REQUIRE(!again.empty());
  CHECK(again.back().log_index == Index{0});
  CHECK(!again.back().entries.empty());
}

TEST_CASE("3f.39 A leader that becomes a learner steps down when this is committed (thesis 4.2.2)",
          "[3f.39]") {
  Solo node = changing_leader(3);
  step("the leader is to become a learner, and the joint entry is committed");
  REQUIRE(ask(node, with_learners(voters({2, 3}), {1})).is_taken());
  agree(node, {2, 3});
  CHECK(node.role() == Role::leader);
  step("the second entry is committed");
  agree(node, {2, 3});
  CHECK(node.role() == Role::follower);
}

TEST_CASE(
    "3f.40 A removed follower stands for election until it knows that its removal is committed "
    "(thesis 4.2.2)",
    "[3f.40]") {
  const std::vector<Entry> entries = {configured(1, 1, joint({1, 2, 3}, {1, 2})),
                                      configured(2, 1, voters({1, 2})),
                                      configured(3, 1, with_learners(voters({1, 2}), {4}))};
  struct Row {
    std::ptrdiff_t last;
    std::uint64_t commit;
    Role role;
  };
  for (const Row& row : {Row{1, 1, Role::pre_candidate}, Row{2, 1, Role::pre_candidate},
                         Row{2, 2, Role::follower}, Row{3, 2, Role::follower}}) {
    step("entry 1 is joint, 2 removes node 3, and 3 adds a learner; node 3 has " +
         std::to_string(row.last) + " entries, with commit_index " + std::to_string(row.commit) +
         ", and its wait ends");
    Solo node(3, 3, changing());
    node.receive(append(1, 1, {}, {entries.begin(), entries.begin() + row.last}, row.commit));
    node.tick(node.config().election_ticks_max);
    CHECK(node.role() == row.role);
    step("the same after a restart");
    Solo again(node.config(), node.disk);
    again.tick(node.config().election_ticks_max);
    CHECK(again.role() == row.role);
  }
  for (const std::uint64_t commit : {1, 2}) {
    step("entry 2 makes the voter 3 a learner; its wait ends with commit_index " +
         std::to_string(commit));
    Solo node(3, 3, changing());
    node.receive(append(1, 1, {},
                        {configured(1, 1, with_learners(joint({1, 2, 3}, {1, 2}), {3})),
                         configured(2, 1, with_learners(voters({1, 2}), {3}))},
                        commit));
    node.tick(node.config().election_ticks_max);
    CHECK(node.role() == (commit == 1 ? Role::pre_candidate : Role::follower));
  }
}
