// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: nobody waits for ever, and nobody works for somebody who has given up.
#include <testkit/cluster/check_equal.hpp>
#include <testkit/cluster/peer.hpp>
#include <testkit/rule.hpp>

using namespace testkit;
using namespace testkit::cluster;
using namespace std::chrono_literals;
using sim::simulate;

TEST_CASE("5a.09 A call without an answer ends at its deadline", "[5a.09]") {
  simulate([](sim::Run& run) {
    Nodes<Server> nodes(run.world());
    const NodeId one = nodes.add(), two = nodes.add();
    step("answers of node 2 get lost");
    run.world().cut(actor(two), actor(one));
    nodes.act(one, [&](Server& peer) { peer.ask(two, "0 lost", 300ms); });
    run.world().run_for(299ms);
    check_equal(nodes.find(one)->outcome(0), "", "the call waits until its deadline");
    run.world().run_for(2ms);
    check_equal(nodes.find(one)->outcome(0), "timed out", "the call ends at its deadline");
    step("a question whose deadline has come is not asked");
    run.world().heal();
    nodes.act(one, [&](Server& peer) { peer.ask(two, "0 late", 0ms); });
    run.world().run_for(100ms);
    check_equal(nodes.find(one)->outcome(1), "timed out", "the late call has timed out");
    check_equal(nodes.find(two)->lefts.size(), 1, "node 2 has got only the first question");
  });
}

TEST_CASE("5a.10 The time that is left travels along, whatever the clocks say", "[5a.10]") {
  sim::RunOptions options = sim::seeds(5);
  options.world.clock_skew_max = 1h;
  simulate(options, [](sim::Run& run) {
    Nodes<Server> nodes(run.world());
    const NodeId one = nodes.add(), two = nodes.add();
    step("two nodes whose clocks differ ask each other, for 200 ms and for 20 s");
    nodes.act(one, [&](Server& peer) { peer.ask(two, "0 a", 200ms); });
    nodes.act(two, [&](Server& peer) { peer.ask(one, "0 b", 20s); });
    run.world().run_for(100ms);
    const auto brief = nodes.find(two)->lefts.at(0);
    const auto patient = nodes.find(one)->lefts.at(0);
    check(brief > 180ms && brief <= 200ms, "node 2 knows that node 1 waits for 200 ms");
    check(patient > 19s && patient <= 20s, "node 1 knows that node 2 waits for 20 s");
  });
}

TEST_CASE("5a.11 To drop a call is to cancel the work at the other node", "[5a.11]") {
  simulate([](sim::Run& run) {
    Nodes<Server> nodes(run.world());
    const NodeId one = nodes.add(), two = nodes.add();
    nodes.act(one, [&](Server& peer) {
      peer.ask(two, "5000 dropped", 10s);
      peer.ask(two, "500 kept", 10s);
    });
    run.world().run_for(100ms);
    testkit::step_about("calls.side-by-side", "node 1 has asked node 2 twice");
    check_equal(nodes.find(two)->busy, 2, "node 2 works on both questions");
    step("nobody waits for the first one any more");
    nodes.act(one, [](Server& peer) { peer.drop(0); });
    run.world().run_for(100ms);
    check_equal(nodes.find(two)->busy, 1, "node 2 has stopped only the work that nobody waits for");
    run.world().run_for(500ms);
    check_equal(nodes.find(one)->outcome(1), "kept", "the other call has its answer");
  });
}

TEST_CASE("5a.12 Work ends at the deadline of whoever asked, also when no word comes through",
          "[5a.12]") {
  simulate([](sim::Run& run) {
    Nodes<Server> nodes(run.world());
    const NodeId one = nodes.add(), two = nodes.add();
    step("node 1 asks for five seconds of work, and waits for 300 ms");
    nodes.act(one, [&](Server& peer) { peer.ask(two, "5000 long", 300ms); });
    run.world().run_for(100ms);
    check_equal(nodes.find(two)->busy, 1, "node 2 is at work");
    step("the network is cut");
    run.world().isolate(actor(one));
    run.world().run_for(300ms);
    check_equal(nodes.find(two)->busy, 0, "node 2 has stopped by itself");
  });
}
