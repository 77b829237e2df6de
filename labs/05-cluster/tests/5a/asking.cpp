// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5a: the client side of an RPC, frame by frame. A question is the frame of an RPC request.
#include <testkit/catch.hpp>
#include <testkit/cluster/endpoint.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

using namespace std::chrono_literals;
using patina::cluster::encode;
using patina::cluster::FrameKind;
using testkit::step;
using testkit::cluster::Endpoint;

namespace {

// Returns the id of the single request that the node has just sent.
std::uint64_t id_of_question(Endpoint& end) {
  REQUIRE(end.frames.size() == 1);
  const std::uint64_t id = end.frames.front().id;
  end.sent();
  return id;
}

}  // namespace

TEST_CASE("5a.18 A question is sent once, at the first poll, with the microseconds left by then",
          "[5a.18]") {
  Endpoint end;
  step("make the Task of a call whose deadline is 2500 us away, and do not poll it");
  auto call = end.calls().call(Endpoint::NodeId{2}, "get", end.now() + 2500us);
  CHECK(end.sent() == "nothing");
  step("poll it 1000 us later");
  end.pass(1000us);
  end.await(std::move(call));
  REQUIRE(end.frames.size() == 1);
  CHECK(end.frames.front().left.count() == 1500);
  end.sent();
  step("no answer comes: the question is not sent again");
  end.pass(1499us);
  CHECK(end.sent() == "nothing");
}

TEST_CASE("5a.19 A call whose deadline is past times out at once, and sends nothing", "[5a.19]") {
  Endpoint end;
  end.pass(1s);
  step("call with a deadline that was 5 ms ago");
  const std::size_t call = end.ask(2, "late", -5ms);
  CHECK(end.sent() == "nothing");
  CHECK(end.outcome(call) == "timed out");
}

TEST_CASE("5a.20 A question says time_left_max at most, and its call waits until its own deadline",
          "[5a.20]") {
  Endpoint end;
  step("call with a deadline in 30 hours: a frame has room for 24");
  const std::size_t call = end.ask(2, "patient", 30h);
  REQUIRE(end.frames.size() == 1);
  testkit::check(end.frames.front().kind == FrameKind::question, "decode accepts the question");
  CHECK(end.frames.front().left.count() == patina::cluster::time_left_max.count());
  step("a microsecond before the deadline, the call still waits");
  end.pass(30h - 1us);
  CHECK(end.outcome(call) == "waiting");
  step("the deadline comes");
  end.pass(1us);
  CHECK(end.outcome(call) == "timed out");
}

TEST_CASE("5a.21 A call ends with its first answer, and late or repeated ones are ignored",
          "[5a.21]") {
  Endpoint end;
  const std::size_t first = end.ask(2, "a", 1s);
  const std::uint64_t id = id_of_question(end);
  const std::size_t second = end.ask(2, "b", 1s);
  const std::uint64_t other = id_of_question(end);
  step("of two calls, the first is answered twice and then refused, before its task runs");
  end.deliver(2, encode({FrameKind::answer, id, 0us, "one"}));
  end.deliver(2, encode({FrameKind::answer, id, 0us, "again"}));
  end.arrive(2, {FrameKind::refusal, id, 0us, ""});
  CHECK(end.outcome(first) == "one");
  CHECK(end.outcome(second) == "waiting");
  step("an empty answer is an answer too");
  end.arrive(2, {FrameKind::answer, other, 0us, ""});
  testkit::check(end.outcome(second).empty(),
                 "the answer is empty; actual: " + end.outcome(second));
  step("an answer that nobody waits for is still a frame, and closes no connection");
  end.arrive(2, {FrameKind::answer, id, 0us, "late"});
  CHECK(end.rejections == 0);
}

TEST_CASE("5a.22 A refusal ends only the call with its id", "[5a.22]") {
  Endpoint end;
  const std::size_t kept = end.ask(2, "a", 1s);
  end.sent();
  const std::size_t refused = end.ask(2, "b", 1s);
  step("node 2 refuses the second of two calls");
  end.arrive(2, {FrameKind::refusal, id_of_question(end), 0us, ""});
  CHECK(end.outcome(refused) == "refused");
  CHECK(end.outcome(kept) == "waiting");
}

TEST_CASE("5a.23 A node that has closed still gets messages, and the answers to its own calls",
          "[5a.23]") {
  Endpoint end;
  const std::size_t before = end.ask(2, "a", 1s);
  const std::uint64_t id = id_of_question(end);
  step("the node closes while a call of its own waits, and then the answer comes");
  end.calls().close();
  end.settle();
  end.arrive(2, {FrameKind::answer, id, 0us, "one"});
  CHECK(end.outcome(before) == "one");
  step("the closed node makes another call");
  end.sent();
  const std::size_t after = end.ask(2, "b", 1s);
  end.arrive(2, {FrameKind::answer, id_of_question(end), 0us, "two"});
  CHECK(end.outcome(after) == "two");
  step("a message arrives at the closed node");
  end.arrive(3, {FrameKind::message, 0, 0us, "hello"});
  CHECK(end.heard == "3:hello;");
}

TEST_CASE("5a.24 A message is one frame with id 0, and reaches the handler even if it is empty",
          "[5a.24]") {
  Endpoint end;
  step("after a call, tell node 3 something");
  end.ask(2, "a", 1s);
  end.sent();
  end.calls().tell(Endpoint::NodeId{3}, "hello");
  CHECK(end.sent() == "message 0 'hello' to 3");
  step("an empty message arrives, and gets no answer");
  end.arrive(3, {FrameKind::message, 0, 0us, ""});
  CHECK(end.heard == "3:;");
  CHECK(end.sent() == "nothing");
}

TEST_CASE("5a.25 A malformed frame harms no call that came by another connection", "[5a.25]") {
  Endpoint end;
  const std::size_t call = end.ask(2, "a", 5s);
  const std::uint64_t id = id_of_question(end);
  end.arrive(2, {FrameKind::question, 7, 5s, "b"});
  const std::string work_before = end.at_work();
  step("a call to node 2 and a question from it are open; node 3 sends bytes that are no frame");
  end.deliver(3, "GET / HTTP/1.1");
  end.settle();
  CHECK(end.at_work() == work_before);
  end.arrive(2, {FrameKind::answer, id, 0us, "fine"});
  CHECK(end.outcome(call) == "fine");
  step("ask node 2 again, which sends such bytes too: the call does not end before its deadline");
  const std::size_t second = end.ask(2, "c", 5s);
  end.deliver(2, "GET / HTTP/1.1");
  end.settle();
  CHECK(end.outcome(second) == "waiting");
}
