// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: questions, answers and messages between nodes, while the network does its best.
#include <testkit/cluster/check_equal.hpp>
#include <testkit/cluster/peer.hpp>

using namespace testkit;
using namespace testkit::cluster;
using namespace std::chrono_literals;
using sim::simulate;

TEST_CASE("5a.04 An answer comes to the call that asked for it", "[5a.04]") {
  simulate([](sim::Run& run) {
    Nodes<Server> nodes(run.world());
    const NodeId one = nodes.add(), two = nodes.add(), three = nodes.add();
    step("node 1 asks two nodes at once, the slower one first, and node 2 asks too");
    nodes.act(one, [&](Server& peer) {
      peer.ask(two, "100 red", 1s);
      peer.ask(three, "0 green", 1s);
    });
    nodes.act(two, [&](Server& peer) { peer.ask(three, "0 blue", 1s); });
    run.world().run_for(500ms);
    check_equal(nodes.find(one)->outcome(0), "red", "the first call has the answer of node 2");
    check_equal(nodes.find(one)->outcome(1), "green", "the second call has the answer of node 3");
    check_equal(nodes.find(two)->outcome(0), "blue", "node 2's own call has its answer");
  });
}

TEST_CASE("5a.05 A slow answer holds up no other one", "[5a.05]") {
  simulate([](sim::Run& run) {
    Nodes<Server> nodes(run.world());
    const NodeId one = nodes.add(), two = nodes.add();
    step("node 1 asks for 800 ms of work, and then ten times for 100 ms");
    nodes.act(one, [&](Server& peer) {
      peer.ask(two, "800 slow", 1s);
      for (int i = 0; i < 10; ++i) peer.ask(two, "100 quick", 1s);
    });
    run.world().run_for(200ms);
    for (std::size_t call = 1; call <= 10; ++call)
      check_equal(nodes.find(one)->outcome(call), "quick", "quick work is done side by side");
    check_equal(nodes.find(one)->outcome(0), "", "the slow call is still waiting");
    run.world().run_for(800ms);
    check_equal(nodes.find(one)->outcome(0), "slow", "the slow call has its answer");
  });
}

TEST_CASE("5a.06 A node asks itself in the same way", "[5a.06]") {
  simulate([](sim::Run& run) {
    Nodes<Server> nodes(run.world());
    const NodeId one = nodes.add();
    step("node 1 asks node 1");
    nodes.act(one, [&](Server& peer) { peer.ask(one, "20 self", 1s); });
    run.world().run_for(100ms);
    check_equal(nodes.find(one)->outcome(0), "self", "a node gets its own answer");
  });
}

TEST_CASE("5a.07 A message goes one way, and bytes that are no frame harm nobody", "[5a.07]") {
  simulate([](sim::Run& run) {
    Nodes<Server> nodes(run.world());
    const NodeId one = nodes.add(), two = nodes.add();
    std::string heard;
    nodes.act(two, [&](Server& peer) {
      peer.calls.on_message([&](NodeId from, std::string message) {
        heard += to_string(from) + ":" + message + " ";
      });
    });
    step("node 1 sends a message, bytes that are none, and a message to a node that takes none");
    nodes.act(one, [&](Server& peer) {
      peer.send_bytes(two, "GET / HTTP/1.1");
      peer.send_bytes(two, "");
      peer.calls.tell(two, "hello");
    });
    nodes.act(two, [&](Server& peer) { peer.calls.tell(one, "nobody listens"); });
    run.world().run_for(100ms);
    check_equal(heard, "1:hello ", "node 2 was told who says what, once");
    nodes.act(one, [&](Server& peer) { peer.ask(two, "0 fine", 1s); });
    run.world().run_for(100ms);
    check_equal(nodes.find(one)->outcome(0), "fine", "both nodes go on answering");
  });
}

TEST_CASE("5a.08 A node that takes no questions refuses them at once", "[5a.08]") {
  simulate([](sim::Run& run) {
    Nodes<Peer> nodes(run.world());
    const NodeId one = nodes.add(), two = nodes.add();
    step("ask a node without a handler");
    nodes.act(one, [&](Peer& peer) { peer.ask(two, "0 anybody", 10s); });
    run.world().run_for(100ms);
    check_equal(nodes.find(one)->outcome(0), "refused", "the refusal comes at once");
    step("it gets a handler, and closes in the middle of the work");
    nodes.act(two, [&](Peer& peer) { peer.serve(); });
    nodes.act(one, [&](Peer& peer) { peer.ask(two, "5000 work", 10s); });
    run.world().run_for(100ms);
    check_equal(nodes.find(two)->busy, 1, "node 2 is at work");
    nodes.act(two, [&](Peer& peer) { peer.calls.close(); });
    check_equal(nodes.find(two)->busy, 0, "closing ends the work");
    nodes.act(one, [&](Peer& peer) { peer.ask(two, "0 late", 10s); });
    run.world().run_for(100ms);
    check_equal(nodes.find(one)->outcome(1), "refused",
                "a call that waited for the work is refused");
    check_equal(nodes.find(one)->outcome(2), "refused", "a later call is refused too");
  });
}

TEST_CASE("5a.15 A node that sends what is no frame loses its connection, and the log says why",
          "[5a.15]") {
  simulate([](sim::Run& run) {
    Nodes<Server> nodes(run.world());
    const NodeId one = nodes.add(), two = nodes.add();
    step("node 1 asks a question");
    nodes.act(one, [&](Server& peer) { peer.ask(two, "0 fine", 1s); });
    run.world().run_for(100ms);
    check(nodes.find(two)->rejected().empty(), "node 2 rejects no frame");
    step("node 1 sends bytes that are no frame");
    nodes.act(one, [&](Server& peer) { peer.send_bytes(two, "GET / HTTP/1.1"); });
    run.world().run_for(100ms);
    const auto& rejected = nodes.find(two)->rejected();
    check_equal(rejected.size(), 1, "node 2 rejects the bytes, once");
    check_equal(rejected[0].first, one, "the rejection names node 1");
    check(!rejected[0].second.empty(), "the rejection has a reason");
  });
}
