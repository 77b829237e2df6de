// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: calls and handlers that are polled many times before their deadline.
#include <testkit/catch.hpp>
#include <testkit/cluster/wired_node.hpp>
#include <testkit/mvcc/restless.hpp>

using namespace std::chrono_literals;
using namespace patina::cluster;
using namespace testkit;
using patina::Time;
using testkit::cluster::WiredNode;

TEST_CASE("5a.34 Spurious wake-ups neither move a call's deadline nor repeat its question",
          "[5a.34]") {
  WiredNode node({});
  step("a call with 305 ms left is polled every 10 ms");
  const auto call = node.executor.spawn(restless(node.calls->call(NodeId{2}, "", Time(305ms))));
  node.pass(304ms);
  CHECK_FALSE(call.is_finished());
  CHECK(node.sent.size() == 1);
  step("the deadline comes");
  node.pass(1ms);
  CHECK(call.is_finished());
}

TEST_CASE("5a.35 A handler that wakes up again and again is stopped at its deadline", "[5a.35]") {
  WiredNode node({});
  node.calls->on_question([&](NodeId, std::string question, Time) {
    return restless(WiredNode::echo(node.next, std::move(question)));
  });
  const auto handlers_at_work = [&] { return node.next.handlers.use_count() - 1; };
  step("a question has 305 ms left; its handler needs 1 s, and wakes up every 10 ms");
  node.next = {Time(305ms), Time(1s), ""};
  node.arrive(FrameKind::question, {NodeId{2}, 7});
  node.pass(304ms);
  CHECK(handlers_at_work() > 0);
  step("the deadline comes");
  node.pass(1ms);
  CHECK(handlers_at_work() == 0);
}
