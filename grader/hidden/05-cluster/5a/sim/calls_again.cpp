// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: callers that count alike, wait for days, give up, or have closed.
#include <testkit/cluster/check_equal.hpp>
#include <testkit/cluster/peer.hpp>
#include <testkit/rule.hpp>

using namespace testkit;
using namespace testkit::cluster;
using namespace std::chrono_literals;
using sim::simulate;

TEST_CASE("5a.h03 Nodes that ask under the same ids get each its own answer", "[5a.h03]") {
  simulate([](sim::Run& run) {
    Nodes<Server> nodes(run.world());
    for (int i = 0; i < 4; ++i) nodes.add();
    step("three nodes began at the same moment, and ask node 4 at the same moment");
    for (int call = 0; call < 3; ++call)
      for (const std::uint64_t from : {1, 2, 3})
        nodes.act(NodeId{from}, [&](Server& peer) {
          peer.ask(NodeId{4}, "50 " + std::to_string(10 * from + call), 1s);
        });
    run.world().run_for(200ms);
    for (const std::uint64_t from : {1, 2, 3})
      for (std::size_t call = 0; call < 3; ++call)
        check_equal(nodes.find(NodeId{from})->outcome(call), std::to_string(10 * from + call),
                    "a call has its own answer");
  });
}

TEST_CASE("5a.h04 A call that would wait for days is asked like any other", "[5a.h04]") {
  simulate([](sim::Run& run) {
    Nodes<Server> nodes(run.world());
    const NodeId one = nodes.add(), two = nodes.add();
    step("node 1 asks with a deadline in 72 hours");
    nodes.act(one, [&](Server& peer) { peer.ask(two, "20 patient", 72h); });
    run.world().run_for(200ms);
    check(nodes.find(two)->rejected().empty(), "the question is a frame");
    check_equal(nodes.find(one)->outcome(0), "patient", "the call has its answer");
  });
}

TEST_CASE("5a.h05 A node that has closed still gets the answers to its own calls", "[5a.h05]") {
  simulate([](sim::Run& run) {
    Nodes<Server> nodes(run.world());
    const NodeId one = nodes.add(), two = nodes.add();
    nodes.act(one, [&](Server& peer) { peer.ask(two, "100 early", 1s); });
    run.world().run_for(50ms);
    step("node 1 closes while it waits, and then asks once more");
    nodes.act(one, [&](Server& peer) {
      peer.calls.close();
      peer.ask(two, "100 late", 1s);
    });
    run.world().run_for(300ms);
    check_equal(nodes.find(one)->outcome(0), "early", "the earlier call has its answer");
    check_equal(nodes.find(one)->outcome(1), "late", "the later call has its answer");
  });
}

TEST_CASE("5a.h07 A node that gives up ends no work for another one, whatever their ids",
          "[5a.h07]") {
  simulate([](sim::Run& run) {
    Nodes<Server> nodes(run.world());
    const NodeId one = nodes.add(), two = nodes.add(), three = nodes.add();
    testkit::step_about(
        "calls.own-answer",
        "nodes 1 and 2 began at the same moment, and ask node 3 at the same moment");
    nodes.act(one, [&](Server& peer) { peer.ask(three, "500 dropped", 10s); });
    nodes.act(two, [&](Server& peer) { peer.ask(three, "500 kept", 10s); });
    run.world().run_for(100ms);
    check_equal(nodes.find(three)->busy, 2, "node 3 works on both questions");
    step("node 1 gives up");
    nodes.act(one, [](Server& peer) { peer.drop(0); });
    run.world().run_for(100ms);
    check_equal(nodes.find(three)->busy, 1, "node 3 has stopped the work for node 1 only");
    run.world().run_for(500ms);
    check_equal(nodes.find(two)->outcome(0), "kept", "node 2 has its answer");
  });
}
