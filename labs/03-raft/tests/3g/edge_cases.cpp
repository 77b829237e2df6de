// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3g: the cost of the window of in-flight messages, a window that stays full, majorities in many
// configurations, and the size of a new configuration.
#include <testkit/catch.hpp>
#include <testkit/raft/changing.hpp>
#include <testkit/raft/flowing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/quorums.hpp>
#include <testkit/work.hpp>

#include <patina/raft/inflights.hpp>
#include <patina/raft/raft.hpp>

#include <bit>

using namespace testkit;
using namespace testkit::raft;

TEST_CASE("3g.33 Adding, counting and freeing get no slower in a larger window", "[3g.33]") {
  check_work([](Meter& meter) {
    patina::raft::Inflights sent;
    const std::uint64_t size = meter.size();
    std::uint64_t counted = 0;
    meter.each("add", [&](std::uint64_t i) { sent.add(Index{i + 1}, 1); });
    meter.each("messages()", [&](int) { counted += sent.messages(); });
    meter.each("bytes()", [&](int) { counted += sent.bytes(); });
    meter.each("free_to, for a late answer", [&](int) { sent.free_to(Index{0}); });
    meter.each("free the oldest message, and add one", [&](std::uint64_t i) {
      sent.free_to(Index{i + 1});
      sent.add(Index{size + i + 1}, 1);
    });
    meter.all("free all messages", [&] { sent.free_to(Index{2 * size}); });
    REQUIRE(counted == 2 * size * size);
    meter.each("add one message to the emptied window, and clear it", [&](std::uint64_t i) {
      sent.add(Index{2 * size + i + 1}, 1);
      sent.clear();
    });
    patina::raft::Inflights brimming;
    const std::uint64_t held = std::bit_floor(size);
    for (std::uint64_t last = 1; last <= held; ++last) brimming.add(Index{last}, 1);
    meter.each("add a message to a power of two of them, and free one", [&](std::uint64_t i) {
      brimming.add(Index{held + i + 1}, 1);
      brimming.free_to(Index{i + 1});
    });
  });
}

TEST_CASE("3g.34 Neither time nor old answers make room, for a voter or a learner", "[3g.34]") {
  Config config = narrow(2);
  config.configuration = with_learners(voters({1, 2}), {3});
  Solo node = flowing_leader(config);
  step("a window holds two messages; three commands come before the host takes a Ready");
  const Bytes command("x");
  for (int i = 0; i < 3; ++i) node->propose({&command, 1});
  step("for 60 ticks, voter 2 and learner 3 only repeat an old answer now and then");
  for (int i = 0; i < 3; ++i) {
    node.tick(20);
    node.receive(accept(2, 1, 1));
    node.receive(accept(3, 1, 1));
  }
  CHECK(with_entries(node.sent_to(2)).size() == 2);
  CHECK(with_entries(node.sent_to(3)).size() == 2);
}

TEST_CASE("3g.35 In any configuration, only a commit makes room for more commands", "[3g.35]") {
  for (const QuorumCase& each : quorum_cases()) {
    step("a command fills uncommitted_bytes_max: " + each.text());
    Config config = each.config(flowing());
    config.uncommitted_bytes_max = 4;
    Solo node = settled_leader(config);
    REQUIRE(node.propose("full").is_taken());
    agree(node, each.answering);
    REQUIRE(node.propose("x").is_taken() == each.is_majority);
  }
}

TEST_CASE("3g.37 A configuration that the leader appends takes room, as a command does",
          "[3g.37]") {
  const Entry change = configured(2, 1, voters_up_to(3));
  Config config = narrow(256);
  config.uncommitted_bytes_max = change.data.size() + 1;
  patina::raft::State state(config);
  patina::raft::start_election(state);
  patina::raft::on_vote_response(state, vote(2, 1));
  step("the leader appends a configuration, which leaves room for one byte");
  patina::raft::append_to_log(state, change);
  const Bytes one_byte("x");
  const Bytes two_bytes("xy");
  CHECK(patina::raft::has_room(state, {&one_byte, 1}));
  CHECK_FALSE(patina::raft::has_room(state, {&two_bytes, 1}));
}
