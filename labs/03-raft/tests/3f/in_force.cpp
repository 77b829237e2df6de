// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3f: which configuration is in force, and who goes on with a change (paper, 6 and 7).
#include <testkit/catch.hpp>
#include <testkit/raft/changing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/rule.hpp>

using namespace testkit;
using namespace testkit::raft;

TEST_CASE("3f.09 A node uses a configuration as long as it is the last one in its log", "[3f.09]") {
  Solo node(2, 3, changing());
  step("leader 1 sends a command, a joint configuration and a command; none is committed");
  node.receive(append(1, 1, {},
                      {entry(1, 1, "a"), configured(2, 1, joint({1, 2, 3}, {2, 3, 4})),
                       entry(3, 1, "b")}));
  CHECK(node.status().configuration == joint({1, 2, 3}, {2, 3, 4}));
  step("leader 3 of term 2 has another entry 3");
  node.receive(append(3, 2, {2, 1}, {entry(3, 2, "c")}));
  CHECK(node.status().configuration == joint({1, 2, 3}, {2, 3, 4}));
  step("leader 3 of term 4 has another entry 2");
  node.receive(append(3, 4, {1, 1}, {entry(2, 4, "d")}));
  CHECK(node.status().configuration == voters({1, 2, 3}));
}

TEST_CASE("3f.10 After a restart a node uses the last configuration of its log, committed or not",
          "[3f.10]") {
  Solo node(2, 3, changing());
  step("a node with two configurations in its log crashes and restarts");
  node.receive(append(1, 1, {},
                      {configured(1, 1, joint({1, 2, 3}, {2, 3, 4})),
                       configured(2, 1, voters({2, 3, 4})), entry(3, 1, "x")},
                      1));
  Solo again(node.config(), node.disk);
  CHECK(again.status().configuration == voters({2, 3, 4}));
  step("a leader removes the second configuration from the log");
  again.receive(append(3, 2, {1, 1}, {entry(2, 2, "y")}));
  CHECK(again.status().configuration == joint({1, 2, 3}, {2, 3, 4}));
  step("entry 1 adds a learner, and entry 2 returns to the first configuration; the node restarts");
  const Configuration between = with_learners(voters_up_to(3), {4});
  Solo returned = Solo::with(2, 3, changing(), 1,
                             {configured(1, 1, between), configured(2, 1, voters_up_to(3))});
  step("a leader replaces entry 2 by a command");
  returned.receive(append(3, 2, {1, 1}, {entry(2, 2, "y")}));
  CHECK(returned.status().configuration == between);
}

TEST_CASE(
    "3f.11 A snapshot contains the configuration of its last entry, and a node that installs it "
    "uses this",
    "[3f.11]") {
  Solo node(2, 3, changing());
  step(
      "a node applies a configuration and a command, has a newer configuration in its log, and "
      "compacts");
  node.receive(append(1, 1, {},
                      {configured(1, 1, with_learners(voters({1, 2, 3}), {4})), entry(2, 1, "x"),
                       configured(3, 1, joint({1, 2, 3}, {2, 3, 4}))},
                      2));
  node->compact(Index{2}, Bytes("state"));
  node.pump();
  REQUIRE(node.disk.snapshot != nullptr);
  CHECK(node.disk.snapshot->configuration == with_learners(voters({1, 2, 3}), {4}));
  CHECK(node.status().configuration == joint({1, 2, 3}, {2, 3, 4}));
  step("the newer configuration is removed: the node uses the snapshot's");
  node.receive(append(3, 2, {2, 1}, {entry(3, 2, "y")}));
  CHECK(node.status().configuration == with_learners(voters({1, 2, 3}), {4}));
  step("a snapshot arrives that goes beyond the node's log");
  node.receive(install(3, 2, snapshot({9, 2}, joint({1, 2, 3}, {2, 3, 5}), "later")));
  CHECK(node.status().configuration == joint({1, 2, 3}, {2, 3, 5}));
  Solo again(node.config(), node.disk);
  CHECK(again.status().configuration == joint({1, 2, 3}, {2, 3, 5}));
}

TEST_CASE("3f.12 A new leader that finds a joint configuration ends the change, after its own "
          "first entry",
          "[3f.12]") {
  step("node 1 has another leader's joint entry, committed or not, and is elected");
  Solo node = Solo::with(1, 3, changing(), 1,
                         {entry(1, 1, "x"), configured(2, 1, joint({1, 2, 3}, {1, 2, 4}))});
  node.become_leader();
  REQUIRE(end_of(node) == 3);
  step("all nodes have the joint entry, and no other node has the leader's own entry");
  for (const std::uint64_t other : {2, 3, 4})
    node.receive(accept(other, node.term().value(), 2));
  CHECK(end_of(node) == 3);
  step("they have the leader's own entry, too");
  for (const std::uint64_t other : {2, 4}) node.receive(accept(other, node.term().value(), 3));
  REQUIRE(end_of(node) == 4);
  CHECK(node.entries().back() ==
        configured(4, node.term().value(), voters({1, 2, 4})));
  step("a node gets the joint configuration in a snapshot, is elected, and commits its no-op");
  Solo late(1, 3, changing());
  late.receive(install(2, 1, snapshot({2, 1}, joint({1, 2, 3}, {1, 2, 4}), "state")));
  late.become_leader();
  agree(late, {2});
  CHECK(late.status().configuration == voters({1, 2, 4}));
}

TEST_CASE("3f.13 A leader begins and stops sending to nodes as soon as the configuration changes",
          "[3f.13]") {
  Solo node = changing_leader(3);
  REQUIRE(ask(node, voters({1, 2, 4})).is_taken());
  step("node 4 is sent entries, answers that its log is empty, and gets the whole log");
  const std::vector<Message> first = node.sent_to(4);
  REQUIRE(!first.empty());
  node.receive(refuse(4, node.term().value(), first.back().log_index.value(), {1, 0}));
  const std::vector<Message> all = node.sent_to(4);
  REQUIRE(!all.empty());
  CHECK(all.back().log_index == Index{0});
  CHECK(all.back().entries == node.entries());
  step("the change is committed: node 3 gets no more messages, not even the entry that removes it");
  agree(node, {2, 4});
  CHECK(node.status().configuration == voters({1, 2, 4}));
  for (const Message& message : node.sent_to(3))
    for (const Entry& each : message.entries) CHECK(each.index < Index{end_of(node)});
  node.propose("x");
  node.tick(2);
  CHECK(node.sent_to(3) == std::vector<Message>{});
  step_about("raft.progress", "earlier acknowledgements of nodes 2 and 4 still count");
  agree(node, {4});
  CHECK(commit_of(node) == end_of(node));
}
