// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads that a follower answers.
#include <testkit/cluster/read_hunt.hpp>

#include <testkit/catch.hpp>

using namespace testkit::cluster;
using patina::cluster::NodeConfig;
using sim::simulate;
using testkit::step;

namespace {

void from_here(NodeConfig& config) { config.reads_from = config.id; }

Task<void> read_and_time(Member& member, Number& number, sim::World& world, sim::Duration& took) {
  const sim::Time begun = world.now();
  co_await read_once(member, number);
  took = world.now() - begun;
}

}  // namespace

TEST_CASE("A follower's read waits for a write under way, and not for the next heartbeat") {
  simulate([](sim::Run& run) {
    Counted counted(run.world(), members(3, from_here));
    for (int i = 0; i < 3; ++i) counted.nodes.add();
    run.world().run_for(3s);
    ReadHunt hunt(run, counted.nodes);
    const NodeId leader = hunt.leader();
    const NodeId other{leader.value() % 3 + 1};
    for (int wait = 0; wait < 50; ++wait) {
      step("a client of the leader writes, and a client of node " + to_string(other) + " reads " +
           std::to_string(wait) + " ms later");
      counted.nodes.act(leader, [&](Member& member) { member.run(add_one(member, hunt.number)); });
      run.world().run_for(wait * 1ms);
      sim::Duration took = 1s;
      counted.nodes.act(other, [&](Member& member) {
        member.run(read_and_time(member, hunt.number, run.world(), took));
      });
      run.world().run_until([&] { return took != 1s; }, 1s);
      testkit::check(took < 50ms, "no read waits for a heartbeat");
      run.world().run_for(300ms);
    }
    CHECK(hunt.number.reads == 50);  // every read is answered
    testkit::check(hunt.stale().empty(), "no read is stale");
  });
}
