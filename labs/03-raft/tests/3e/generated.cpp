// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3e: what reads cost, in work and in memory.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/raft/counted_node.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/reading.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace testkit::raft;

static void confirm(Solo& leader) {
  for (int i = 0; i < 3; ++i) leader.receive(accept(2, leader.term().value(), last_of(leader)));
  forget(leader);
}

TEST_CASE("3e.52 A read gets no slower with more waiting reads, or a longer log", "[3e.52]") {
  check_work([](Meter& meter) {
    Solo node = counted_node(reading());
    node.become_follower_of(2, 1);
    node.receive(append(2, 1, {}, log(1, std::vector<std::uint64_t>(meter.size(), 1))));
    node.become_leader();
    const auto read = [&](int i) { node->read_index(i); };
    meter.each("ask a new leader for a read", read);
    meter.all("answer the reads", [&] { confirm(node); });
    meter.each("ask for a read", read);
    meter.all("refuse the reads", [&] { node.become_follower_of(2, 9); });
  });
}

TEST_CASE("3e.53 A leader keeps nothing of the reads that it has answered", "[3e.53]") {
  Solo node = reading_leader(3);
  check_no_growth("ask for a read, and confirm it", [&](int i) {
    node->read_index(i);
    if (i % 2 == 1) confirm(node);
  });
}
