// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a node refuses at its start, because its data could not stay right.
#include <testkit/cluster/members.hpp>

#include <testkit/catch.hpp>
#include <testkit/check.hpp>

#include <string>
#include <vector>

using namespace testkit::cluster;
using sim::simulate;
using testkit::step;

TEST_CASE("A node does not start with fewer or more nodes than its data knows") {
  simulate([](sim::Run& run) {
    std::uint64_t count = 3;
    testkit::cluster::Nodes<Member> nodes(run.world(), members(3, [&](auto& config) {
                                            config.nodes = config_of(config.id, count).nodes;
                                          }));
    const NodeId one = nodes.add();
    nodes.add();
    nodes.add();
    const auto start_again = [&](std::uint64_t told) {
      count = told;
      run.world().crash(actor(one));
      run.world().restart(actor(one));
      run.world().run_for(1s);
      return nodes.find(one)->why;
    };
    run.world().run_for(1s);
    step("a node of three is told of itself alone");
    // Alone it would be a majority, and commit what the others know nothing of.
    testkit::check(start_again(1).find("a cluster of the nodes 1 2 3") != std::string::npos,
                   "it does not start, and names the nodes");
    testkit::check(!start_again(4).empty(), "nor with one more");
    testkit::check(start_again(3).empty(), "with the same nodes as before it starts");
  });
}

namespace {

struct NotingTransport final : patina::cluster::Transport {
  void send(NodeId /*to*/, std::string /*frame*/) override {}
  void deliver_to(Receiver& receiver) override { receivers.push_back(&receiver); }
  std::vector<Receiver*> receivers;
};

void damage_a_note(patina::cluster::Surroundings& around) {
  patina::storage::SqliteVfs vfs(around.files, {around.id.value(), {}});
  patina::storage::SqliteOptions options;
  options.vfs = &vfs;
  const auto rows = patina::storage::SqliteEngine::open("rows.db", options);
  testkit::check(rows.value()->write({}, {{"left/9", "?"}}).has_value(), "the note is written");
}

}  // namespace

TEST_CASE("After a start that fails, the transport does not deliver to the destroyed node") {
  simulate([](sim::Run& run) {
    bool is_damaged = false;
    NotingTransport transport;
    testkit::cluster::Nodes<Member> nodes(run.world(), [&](auto& around, auto& executor) {
      if (!is_damaged) return members(1)(around, executor);
      damage_a_note(around);
      patina::cluster::Surroundings noting{around.id,        around.driver, around.clock,
                                           transport,        around.files,  around.offload,
                                           around.background};
      return members(1)(noting, executor);
    });
    const NodeId one = nodes.add();
    run.world().run_for(1s);
    step("the node restarts with a damaged note, which it reads after it has made its parts");
    is_damaged = true;
    run.world().crash(actor(one));
    run.world().restart(actor(one));
    run.world().run_for(1s);
    CHECK(nodes.find(one)->why == "the note of a region that has left is damaged");
    REQUIRE(transport.receivers.size() == 2);
    CHECK(transport.receivers.back() != transport.receivers.front());
  });
}
