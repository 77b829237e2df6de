// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a node refuses at its start, because its data could not stay right.
#include <testkit/cluster/members.hpp>

#include <testkit/catch.hpp>
#include <testkit/check.hpp>

#include <string>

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
