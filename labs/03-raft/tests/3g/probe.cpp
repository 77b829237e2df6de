// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3g: a leader that does not know where a follower stands asks before it talks.
#include <testkit/catch.hpp>
#include <testkit/raft/flowing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/rule.hpp>

#include <cstdint>
#include <string>
#include <vector>

using namespace testkit;
using namespace testkit::raft;

namespace {

// Node 1 has just won term 1. Its messages to the others are in the mailbox.
Solo new_leader() {
  Solo node(narrow(256));
  node.become_candidate();
  node.receive(vote(2, 1));
  REQUIRE(node.role() == Role::leader);
  return node;
}

std::vector<std::size_t> entries_of_each(const std::vector<Message>& messages) {
  std::vector<std::size_t> counts;
  for (const Message& each : with_entries(messages)) counts.push_back(each.entries.size());
  return counts;
}

}  // namespace

TEST_CASE("3g.05 A new leader tries each follower with one message, and waits (etcd "
          "ProgressPaused)",
          "[3g.05]") {
  Solo node = new_leader();
  for (const std::uint64_t peer : {2, 3}) {
    const auto tried = with_entries(node.sent_to(peer));
    REQUIRE(tried.size() == 1);
    CHECK(tried[0].log_index == Index{0});
  }
  step("propose ten commands before any follower has answered");
  for (int i = 0; i < 10; ++i) node.propose("x");
  CHECK(with_entries(node.sent()) == std::vector<Message>{});
  step_about("raft.pipeline",
             "node 2 agrees, and is sent all of them; about node 3 nothing has been heard");
  node.receive(accept(2, 1, 1));
  CHECK(entries_in(node.sent_to(2)) == 10);
  CHECK(with_entries(node.sent_to(3)) == std::vector<Message>{});
  node.propose("x");
  CHECK(entries_in(node.sent_to(2)) == 1);
  CHECK(with_entries(node.sent_to(3)) == std::vector<Message>{});
  step("node 3 agrees, too");
  node.receive(accept(3, 1, 1));
  CHECK(entries_in(node.sent_to(3)) == 11);
}

TEST_CASE(
    "3g.06 A leader sends each command at once to a follower that has agreed (etcd ProgressLeader)",
    "[3g.06]") {
  Solo node = flowing_leader(narrow(256));
  step("a hundred commands without an answer");
  for (std::uint64_t i = 2; i <= 101; ++i) {
    node.propose("x");
    for (const std::uint64_t peer : {2, 3}) {
      const auto sent = node.sent_to(peer);
      REQUIRE(sent.size() == 1);
      REQUIRE(sent[0].log_index == Index{i - 1});
      REQUIRE(sent[0].entries.size() == 1);
    }
  }
  step("one answer to all of them");
  node.receive(accept(2, 1, 101));
  CHECK(node.glance().commit == Index{101});
  CHECK(with_entries(node.sent_to(2)) == std::vector<Message>{});
}

TEST_CASE(
    "3g.07 After a lost probe, the answer to the next heartbeat makes the leader send again (etcd "
    "ProgressResumeByHeartbeatResp)",
    "[3g.07]") {
  Solo node = new_leader();
  step("the first message to node 2 is lost");
  node.sent();
  node.propose("x");
  CHECK(with_entries(node.sent()) == std::vector<Message>{});
  step("heartbeats go on meanwhile, without entries");
  std::vector<Message> beats;
  for (int i = 0; i < 3; ++i) {
    node.tick(node.config().heartbeat_ticks);
    beats = node.sent_to(2);
    REQUIRE(beats.size() == 1);
    CHECK(beats[0].entries.empty());
    CHECK(beats[0].log_index == Index{0});
  }
  step("node 2 answers a heartbeat");
  Follower two{2, 0};
  node.receive(two.answer_to(beats[0]));
  const auto sent = with_entries(node.sent_to(2));
  CHECK(entries_in(sent) == 2);
  step_about("raft.pipeline", "that answer has ended the probe, so a new command is sent at once");
  node.propose("y");
  CHECK(entries_in(node.sent_to(2)) == 1);
  step("node 2 gets the first two entries, and answers");
  for (const Message& message : sent) node.receive(two.answer_to(message));
  CHECK(two.has == 2);
  CHECK(node.glance().commit == Index{2});
}

TEST_CASE(
    "3g.08 After a refusal the leader sends one message, and the rest once the follower agrees "
    "(etcd Progress.BecomeProbe)",
    "[3g.08]") {
  Solo node = flowing_leader(narrow(256));
  Follower two{2, 1};
  step("the first of twenty messages to node 2 is lost, and it refuses the others");
  std::vector<Message> answers;
  for (int i = 0; i < 20; ++i) {
    node.propose("x");
    const auto sent = node.sent_to(2);
    if (i > 0)
      for (const Message& message : sent) answers.push_back(two.answer_to(message));
  }
  std::vector<Message> tried;
  for (const Message& answer : answers) node.receive(answer);
  tried = node.sent_to(2);
  CHECK(with_entries(tried).size() <= 1);
  step("new commands wait meanwhile");
  for (int i = 0; i < 5; ++i) node.propose("y");
  CHECK(with_entries(node.sent_to(2)).size() + with_entries(tried).size() <= 1);
  step("node 2 answers every message, also heartbeats");
  for (int rounds = 0; rounds < 8 && two.has < 26; ++rounds) {
    for (const Message& message : tried) node.receive(two.answer_to(message));
    node.tick(node.config().heartbeat_ticks);
    tried = node.sent_to(2);
  }
  CHECK(two.has == 26);
  step_about("raft.pipeline", "from now on each command is sent at once again");
  for (int i = 0; i < 5; ++i) {
    node.propose("z");
    CHECK(entries_in(node.sent_to(2)) == 1);
  }
}

TEST_CASE(
    "3g.26 Waiting entries fill each message exactly up to message_bytes_max, and a larger one "
    "goes alone",
    "[3g.26]") {
  Config config = narrow(256);
  config.message_bytes_max = 100;
  Solo node(config);
  node.become_leader();
  step(
      "with a limit of 100 bytes, commands of 60, 40, 1, 50, 50, 500 and 1 bytes wait for a probe");
  for (const std::size_t bytes : {60, 40, 1, 50, 50, 500, 1}) node.propose(std::string(bytes, 'x'));
  step("node 2 agrees to the probe");
  node.receive(accept(2, 1, 1));
  CHECK(entries_of_each(node.sent_to(2)) == std::vector<std::size_t>{2, 2, 1, 1, 1});
}

TEST_CASE(
    "3g.27 A waiting peer gets a snapshot if and only if the entry at its next_index is compacted "
    "away",
    "[3g.27]") {
  for (const std::uint64_t base : {2, 3}) {
    Solo node = flowing_leader(narrow(1));
    for (int i = 0; i < 3; ++i) node.propose("x");
    for (const std::uint64_t index : {2, 4}) node.receive(accept(3, 1, index));
    step("node 2 has a full window and next_index 3; the leader compacts up to " +
         std::to_string(base));
    node->compact(Index{base}, Bytes("state"));
    node.tick(node.config().heartbeat_ticks);
    CHECK(of_type(node.sent_to(2), MessageType::install_snapshot).size() == (base == 3 ? 1U : 0U));
  }
}
