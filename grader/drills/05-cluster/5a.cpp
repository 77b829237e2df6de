// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 5a in this file. Give each test a unique title and a unique tag, such as
// [5a.my7] or [5a.my-idea].
//
// An Endpoint is one node's Calls in virtual time, and the test acts as the network and delivers
// each frame itself (testkit/cluster/endpoint.hpp). A frame consists of a kind, an id, the time
// that is left until the deadline, and a payload.
#include <testkit/catch.hpp>
#include <testkit/cluster/endpoint.hpp>

#include <chrono>

using namespace std::chrono_literals;
using patina::cluster::FrameKind;
using testkit::step;

TEST_CASE("A call ends with its answer, or at its deadline", "[5a.my1]") {
  testkit::cluster::Endpoint end;
  const auto answered = end.ask(2, "get a", 1s);
  const auto forgotten = end.ask(2, "get b", 1s);
  REQUIRE(end.frames.size() == 2);
  step("node 2 answers the first question");
  end.arrive(2, {FrameKind::answer, end.frames[0].id, 0us, "7"});
  CHECK(end.outcome(answered) == "7");
  CHECK(end.outcome(forgotten) == "waiting");
  step("a second passes");
  end.pass(1s);
  CHECK(end.outcome(forgotten) == "timed out");
}
