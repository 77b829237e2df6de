// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3b: which entries a leader appends, and whose copies commit them (paper, 5.3 and 6).
#include <testkit/catch.hpp>
#include <testkit/raft/changing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/rule.hpp>

#include <cstdint>
#include <string>
#include <vector>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::features_up_to;

namespace {

Config config_of(const Configuration& configuration) {
  Config config;
  config.id = NodeId{1};
  config.configuration = configuration;
  config.features = features_up_to('b');
  return config;
}

// Node 1 leads term 1, with a no-op and four commands that no peer has acknowledged.
Solo leader_of(const Configuration& configuration) {
  Solo node(config_of(configuration));
  node.become_leader();
  for (const char* command : {"a", "b", "c", "d"}) node.propose(command);
  return node;
}

}  // namespace

TEST_CASE(
    "3b.60 Commands of one call become one entry each, in order, and the result names their place "
    "(5.3)",
    "[3b.60]") {
  Solo node = leader_of(voters_up_to(3));
  step("a log ends with entry 5; propose three commands at once, one of them empty");
  const std::vector<Bytes> commands = {Bytes("x"), Bytes(), Bytes("z")};
  const patina::raft::Proposed proposed = node->propose(commands);
  CHECK(proposed.first == Index{6});
  CHECK(proposed.last == Index{8});
  REQUIRE(node.glance().last.index == Index{8});
  CHECK(node->entry(Index{6}) == entry(6, 1, "x"));
  CHECK(node->entry(Index{7}) == entry(7, 1, ""));
  CHECK(node->entry(Index{8}) == entry(8, 1, "z"));
}

TEST_CASE("3b.61 A leader commits the highest index that a majority has, if all peers differ (5.3)",
          "[3b.61]") {
  Solo node = leader_of(voters_up_to(5));
  step("of five voters, the leader has 5 entries, node 2 has 2, and node 5 has 4");
  node.receive(accept(2, 1, 2));
  node.receive(accept(5, 1, 4));
  CHECK(node.glance().commit == Index{2});
  step("node 3 has 3 entries");
  node.receive(accept(3, 1, 3));
  CHECK(node.glance().commit == Index{3});
  step("node 2 has 5 entries");
  node.receive(accept(2, 1, 5));
  CHECK(node.glance().commit == Index{4});
}

TEST_CASE(
    "3b.62 In a joint configuration the smaller of both majorities counts, and learners never do "
    "(paper, 6)",
    "[3b.62]") {
  Solo node = leader_of(with_learners(joint({1, 2, 3}, {1, 4, 5}), {6, 7}));
  step("the voters change from 1 2 3 to 1 4 5; the learners 6 and 7 have all five entries");
  agree(node, {6, 7});
  CHECK(node.glance().commit == Index{0});
  step("the new voter 4 has 3 entries, and no other old voter has any");
  node.receive(accept(4, 1, 3));
  CHECK(node.glance().commit == Index{0});
  step("the old voter 2 has all five entries");
  node.receive(accept(2, 1, 5));
  CHECK(node.glance().commit == Index{3});
  for (const std::uint64_t ahead : {2, 4}) {
    step("another leader of these voters inherits entry 1, which all of them acknowledge");
    Solo heir(node.config(), {{Term{1}, {}, {}}, nullptr, log(1, {1})});
    heir.become_leader();
    for (const std::uint64_t peer : {2, 3, 4, 5}) heir.receive(accept(peer, 2, 1));
    step_about("raft.commit-own-term",
               "only node " + std::to_string(ahead) + " acknowledges the no-op");
    agree(heir, {ahead});
    CHECK(heir.glance().commit == Index{0});
  }
}

TEST_CASE(
    "3b.63 A leader that is the only voter commits its no-op without waiting for a command (paper, "
    "8)",
    "[3b.63]") {
  step("the only voter has two entries of earlier terms, and elects itself");
  Solo node = Solo::with(1, 1, features_up_to('b'), 2, log(1, {1, 2}));
  node.tick_until(Role::leader);
  CHECK(node.glance().commit == Index{3});
}

TEST_CASE(
    "3b.64 A message with several entries never has one byte more than message_bytes_max (5.3)",
    "[3b.64]") {
  Config config = config_of(voters_up_to(3));
  config.message_bytes_max = 100;
  Solo node(config);
  node.become_leader();
  node.receive(accept(2, 1, 1));
  node.sent();
  step("with a limit of 100 bytes, propose commands of 50 and 51 bytes at once");
  const std::vector<Bytes> commands = {Bytes(std::string(50, 'x')), Bytes(std::string(51, 'y'))};
  node->propose(commands);
  node.pump();
  const std::vector<Message> sent = node.sent_to(2);
  REQUIRE_FALSE(sent.empty());
  CHECK(sent[0].entries.size() == 1);
}
