// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3b: what a leader does after a refusal, and how many messages it sends (paper, 5.3).
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/solo.hpp>

#include <cstdint>
#include <string>
#include <vector>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::features_up_to;

namespace {

const std::vector<Message> no_messages;

// Node 1 of three leads term 5. Its log has the terms 1 1 2 2 2 4 4, and its no-op is entry 8.
Solo new_leader() {
  Solo node = Solo::with(1, 3, features_up_to('b'), 4, log(1, {1, 1, 2, 2, 2, 4, 4}));
  node.become_leader();
  return node;
}

// Node 2 rejects the message whose previous entry is `refused`. The leader must send one probe.
// Returns the index of the probe's previous entry.
Index probe_after(Solo& node, std::uint64_t refused, At hint) {
  node.sent();
  node.receive(refuse(2, 5, refused, hint));
  const std::vector<Message> probes = node.sent_to(2);
  REQUIRE(probes.size() == 1);
  return probes[0].log_index;
}

Index next_index_of_two(const Solo& node) { return node.status().peers.front().next_index; }

}  // namespace

TEST_CASE(
    "3b.55 After a refusal the leader sends one message, from the place that the hint names (5.3)",
    "[3b.55]") {
  step(
      "the leader's log has the terms 1 1 2 2 2 4 4 5; node 2 says that its log ends with entry 3");
  Solo too_short = new_leader();
  CHECK(probe_after(too_short, 7, {4, 0}) == Index{3});
  step("node 2 has term 3 from index 6 on, and the leader has no entry of term 3");
  Solo unknown_term = new_leader();
  CHECK(probe_after(unknown_term, 7, {6, 3}) == Index{5});
  step("node 2 has term 2 from index 3 on, and the leader's last entry of term 2 is entry 5");
  Solo known_term = new_leader();
  const Index previous = probe_after(known_term, 7, {3, 2});
  check(previous == Index{5} || previous == Index{2},
        "the probe begins after entry 5 (or at hint_index), but it begins after entry " +
            to_string(previous));
}

TEST_CASE(
    "3b.56 While a probe is out, the peer gets heartbeats but no entries; once it agrees, it gets "
    "the rest",
    "[3b.56]") {
  Solo node = new_leader();
  step("node 2 refuses, because its log ends with entry 3; then a command comes");
  probe_after(node, 7, {4, 0});
  node.propose("x");
  CHECK(node.sent_to(2) == no_messages);
  CHECK(next_index_of_two(node) == Index{4});
  step("the probe is lost, and a heartbeat is due");
  node.tick(node.config().heartbeat_ticks);
  const std::vector<Message> beats = node.sent_to(2);
  REQUIRE(beats.size() == 1);
  CHECK(beats[0].log_index == Index{3});
  CHECK(beats[0].entries.empty());
  step("node 2 agrees up to entry 3, and the leader sends entries 4 to 9 at once");
  const std::vector<Message> rest = for_node(node.receive(accept(2, 5, 3)), 2);
  REQUIRE(rest.size() == 1);
  CHECK(rest[0].entries.size() == 6);
  step("another leader knows that node 2 has entry 3; its probe after that entry is lost");
  Solo other = new_leader();
  other.receive(accept(2, 5, 3));
  probe_after(other, 7, {4, 0});
  other.tick(other.config().heartbeat_ticks);
  step("node 2 agrees to a heartbeat: match_index stays 3, and the leader sends entries 4 to 8");
  const std::vector<Message> resumed = for_node(other.receive(accept(2, 5, 3)), 2);
  REQUIRE(resumed.size() == 1);
  CHECK(resumed[0].entries.size() == 5);
  step("a third leader probes after entry 3; node 2 agrees up to 1, 2 and 2, and then up to 3");
  Solo third = new_leader();
  probe_after(third, 7, {4, 0});
  Index last_sent;
  for (const std::uint64_t index : {1, 2, 2, 3})
    for (const Message& each : for_node(third.receive(accept(2, 5, index)), 2))
      if (!each.entries.empty()) last_sent = each.entries.back().index;
  step("whichever of these answers has ended the probe, the rest of the log has been sent");
  CHECK(last_sent == Index{8});
}

TEST_CASE("3b.57 While a probe is out, only the refusal of its own place moves next_index (5.3)",
          "[3b.57]") {
  Solo node = new_leader();
  REQUIRE(probe_after(node, 7, {6, 0}) == Index{5});
  for (const std::uint64_t place : {4, 6, 7}) {
    step("the probe begins after entry 5; a late refusal is about entry " + std::to_string(place));
    CHECK(node.receive(refuse(2, 5, place, {1, 0})) == no_messages);
    CHECK(next_index_of_two(node) == Index{6});
  }
  step("node 2 refuses the probe itself: its log ends with entry 2");
  CHECK(probe_after(node, 5, {3, 0}) == Index{2});
}

TEST_CASE("3b.58 next_index stays above match_index, whichever answers come late (5.3)",
          "[3b.58]") {
  Solo node = new_leader();
  probe_after(node, 7, {2, 0});
  step("a probe begins after entry 1; node 2 answers that it has all entries up to 5");
  node.receive(accept(2, 5, 5));
  node.expect_confirmed(2, 5);
  REQUIRE(next_index_of_two(node) > Index{5});
  step("a late refusal is about entry 5, which is match_index");
  CHECK(node.receive(refuse(2, 5, 5, {2, 0})) == no_messages);
  step("a late refusal is about entry 7, and its hint is below match_index");
  node.receive(refuse(2, 5, 7, {2, 0}));
  node.expect_confirmed(2, 5);
  CHECK(next_index_of_two(node) > Index{5});
}

TEST_CASE(
    "3b.59 A command costs one message for each peer, and telling its commit at most one more "
    "(5.3)",
    "[3b.59]") {
  Solo node = new_leader();
  for (const std::uint64_t peer : {2, 3}) node.receive(accept(peer, 5, 8));
  node.sent();
  step("a command comes, and both peers acknowledge it");
  node.propose("x");
  for (const std::uint64_t peer : {2, 3}) node.receive(accept(peer, 5, 9));
  CHECK(node.sent_to(2).size() <= 2);
  CHECK(node.sent_to(3).size() <= 2);
  step("the acknowledgement of node 2 arrives again: there is no news for it");
  CHECK(node.receive(accept(2, 5, 9)) == no_messages);
}
