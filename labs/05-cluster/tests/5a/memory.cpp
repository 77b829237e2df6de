// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: a node must free the memory of finished RPCs, both outgoing and incoming.
#include <testkit/catch.hpp>
#include <testkit/cluster/wired_node.hpp>
#include <testkit/growth.hpp>

#include <array>

using namespace std::chrono_literals;
using namespace patina::cluster;
using namespace testkit;
using patina::Time;
using testkit::cluster::WiredNode;

TEST_CASE("5a.33 A node keeps nothing of calls and questions that have ended", "[5a.33]") {
  WiredNode node({});
  node.set_handlers();
  const NodeId peer{2};
  const auto lasting = node.executor.spawn(node.calls->call(peer, "", Time(9h)));
  const auto round = [&](int i) {
    const FrameKind ending = std::array{FrameKind::answer, FrameKind::refusal, FrameKind::cancel,
                                        FrameKind::question}[i % 4];
    const Time now = node.time.now();
    std::optional call = node.executor.spawn(node.calls->call(peer, "", now + i % 7 * 1ms));
    node.pass(0s);
    const WiredNode::Key key{peer, node.last.id};
    node.next = {now + 3ms, now + i % 3 * 2ms, ""};
    node.arrive(FrameKind::question, key);
    node.arrive(ending, key);
    if (i % 5 == 0) call.reset();
    node.pass(1s);
    node.arrive(i % 11 < 6 ? FrameKind::cancel : FrameKind::answer, key);
    node.arrive(FrameKind::message, {peer, 0});
    node.receiver->receive(NodeId{9}, "no frame");
    node.sent.clear();
  };
  check_no_growth("a call and a question end in some way, and late frames arrive", round);
  node.calls->close();
  check_no_growth("a closed node refuses a question", [&](int i) {
    node.next.deadline = node.time.now() + 1s;
    node.arrive(FrameKind::question, {peer, i});
    node.pass(0s);
    node.sent.clear();
  });
}
