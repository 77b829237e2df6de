// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3g: the window of in-flight messages at its limits.
#include <testkit/catch.hpp>
#include <testkit/raft/flowing.hpp>
#include <testkit/raft/print.hpp>

#include <vector>

using namespace testkit;
using namespace testkit::raft;

namespace {

const std::vector<Message> no_messages;

}  // namespace

TEST_CASE("3g.29 One message may go into an empty window even if inflight_messages_max is 0",
          "[3g.29]") {
  Solo node = flowing_leader(narrow(0));
  step("propose two commands");
  node.propose("x");
  node.propose("y");
  CHECK(entries_in(node.sent_to(2)) == 1);
}

TEST_CASE("3g.30 A refusal at match_index is out of date, and leaves a full window full",
          "[3g.30]") {
  Solo node = flowing_leader(narrow(2));
  for (int i = 0; i < 6; ++i) node.propose("x");
  node.receive(accept(2, 1, 2));
  node.sent();
  step("match_index is 2 and the window is full; a refusal is about entry 2");
  node.receive(refuse(2, 1, 2, {1, 0}));
  node.propose("y");
  CHECK(entries_in(node.sent_to(2)) == 0);
}

TEST_CASE(
    "3g.31 A new commit_index costs no message to a peer with messages in flight, and one at most "
    "to others",
    "[3g.31]") {
  Solo node = flowing_leader(narrow(256));
  node.propose("x");
  node.sent();
  step("node 3 acknowledges a command, which commits it; the message to node 2 is still in flight");
  node.receive(accept(3, 1, 2));
  REQUIRE(node.glance().commit == Index{2});
  CHECK(node.sent_to(2) == no_messages);
  CHECK(node.sent_to(3).size() <= 1);
  step("the acknowledgement arrives again");
  CHECK(node.receive(accept(3, 1, 2)) == no_messages);
  for (const bool is_snapshot : {false, true}) {
    step(is_snapshot ? "another leader has sent node 2 a snapshot, and has no answer yet"
                     : "another leader has sent node 2 a probe, and has no answer yet");
    Solo other(narrow(256));
    other.become_leader();
    other.receive(accept(3, 1, 1));
    if (is_snapshot) other->compact(Index{1}, Bytes("state"));
    other.tick();
    other.sent();
    step("node 3 acknowledges a command, which commits it");
    other.propose("x");
    other.receive(accept(3, 1, 2));
    const std::vector<Message> news = other.sent_to(2);
    CHECK(news.size() <= 1);
    CHECK(entries_in(news) == 0);
  }
}
