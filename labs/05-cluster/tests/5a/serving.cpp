// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: the server side of an RPC, frame by frame. The handler echoes a request after one second.
#include <testkit/catch.hpp>
#include <testkit/cluster/endpoint.hpp>

#include <chrono>
#include <string>

using namespace std::chrono_literals;
using patina::cluster::FrameKind;
using testkit::step;
using testkit::cluster::Endpoint;

TEST_CASE("5a.26 The handler learns who asks and until when, and its answer goes back to that node",
          "[5a.26]") {
  Endpoint end;
  end.pass(3s);
  step("question 7 arrives from node 2, with 1500000 us left");
  end.arrive(2, {FrameKind::question, 7, 1500ms, "get"});
  CHECK(end.at_work() == "2:get");
  CHECK(end.left.count() == 1'500'000);
  step("the handler is done: the answer has the question's id, and no time");
  end.pass(1s);
  CHECK(end.sent() == "answer 7 'get' to 2");
  step("an empty answer is sent too");
  end.arrive(2, {FrameKind::question, 8, 1500ms, ""});
  end.pass(1s);
  CHECK(end.sent() == "answer 8 to 2");
}

TEST_CASE("5a.27 Questions of two nodes that have the same id are two questions", "[5a.27]") {
  Endpoint end;
  step("nodes 2 and 3 both ask with id 7");
  end.arrive(2, {FrameKind::question, 7, 5s, "a"});
  end.arrive(3, {FrameKind::question, 7, 5s, "b"});
  CHECK(end.at_work() == "2:a 3:b");
  end.pass(1s);
  CHECK(end.sent() == "answer 7 'a' to 2, answer 7 'b' to 3");
}

TEST_CASE("5a.28 A cancel stops only the question that its sender has asked with this id",
          "[5a.28]") {
  Endpoint end;
  end.arrive(2, {FrameKind::question, 7, 5s, "a"});
  step("node 2 has asked with id 7, and node 3 cancels its own id 7");
  end.arrive(3, {FrameKind::cancel, 7, 0us, ""});
  CHECK(end.at_work() == "2:a");
  step("a cancel that finds no question is still a frame, and closes no connection");
  CHECK(end.rejections == 0);
  step("node 2 cancels: the work stops, and nothing is sent back");
  end.arrive(2, {FrameKind::cancel, 7, 0us, ""});
  CHECK(end.at_work() == "nothing");
  end.pass(10s);
  CHECK(end.sent() == "nothing");
}

TEST_CASE("5a.29 A handler is stopped at its deadline, not before, and nothing is sent back",
          "[5a.29]") {
  Endpoint end;
  end.arrive(2, {FrameKind::question, 7, 300ms, "long"});
  step("a microsecond before the deadline, the handler still works");
  end.pass(300ms - 1us);
  CHECK(end.at_work() == "2:long");
  step("the deadline comes");
  end.pass(1us);
  CHECK(end.at_work() == "nothing");
  step("there is no answer, and the node has no reason for a refusal");
  end.pass(5s);
  CHECK(end.sent() == "nothing");
}

TEST_CASE("5a.30 close() refuses every question that is being served, and none that has ended",
          "[5a.30]") {
  Endpoint end;
  step("question 1 is answered, question 2 reaches its deadline, and question 3 is cancelled");
  end.arrive(2, {FrameKind::question, 1, 5s, "answered"});
  end.arrive(2, {FrameKind::question, 2, 100ms, "expired"});
  end.arrive(2, {FrameKind::question, 3, 5s, "cancelled"});
  end.arrive(2, {FrameKind::cancel, 3, 0us, ""});
  end.pass(2s);
  end.sent();
  step("the node closes while it works on questions 4 and 5 of node 2, and 6 of node 3");
  end.arrive(2, {FrameKind::question, 4, 5s, "a"});
  end.arrive(2, {FrameKind::question, 5, 5s, "b"});
  end.arrive(3, {FrameKind::question, 6, 5s, "c"});
  end.calls().close();
  end.settle();
  CHECK(end.sent() == "refusal 4 to 2, refusal 5 to 2, refusal 6 to 3");
  CHECK(end.at_work() == "nothing");
}
