// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3b: a message whose commit index is beyond its last entry, and the cost of replication.
#include <testkit/catch.hpp>
#include <testkit/raft/counted_node.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/reading.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::features_up_to;
using Terms = std::vector<std::uint64_t>;

TEST_CASE("3b.65 A short message with a higher commit does not lower commit_index", "[3b.65]") {
  Solo node(2, 3, features_up_to('b'));
  step("entries up to 3 are committed");
  node.answer(append(1, 1, {}, log(1, {1, 1, 1, 1}), 3));
  step("a message that ends at entry 1 says that the leader has committed 4");
  node.answer(append(1, 1, {1, 1}, {}, 4));
  CHECK(node.glance().commit == Index{3});
}

TEST_CASE("3b.68 Replication does not get slower with a longer log", "[3b.68]") {
  check_work([](Meter& meter) {
    Solo node = counted_node(features_up_to('b'));
    const std::uint64_t size = meter.size();
    meter.each("append an entry", [&](std::uint64_t i) {
      node->step(to_node(node, append(2, 1, {i, i == 0 ? 0U : 1U}, log(i + 1, {1}))));
    });
    const Message whole = to_node(node, append(2, 2, {}, log(1, Terms(size, 2))));
    meter.all("replace all entries", [&] { node->step(whole); });
    node.become_leader();
    const Bytes command("x");
    meter.each("propose", [&](int) { node->propose({&command, 1}); });
    meter.each("an answer about an entry of an earlier term",
               [&](int i) { node->step(to_node(node, accept(3, 3, 1 + i))); });
    meter.each("an answer", [&](int i) { node->step(to_node(node, accept(2, 3, size + 2 + i))); });
    meter.each("send a heartbeat", [&](int) { node->tick(); });
  });
}
