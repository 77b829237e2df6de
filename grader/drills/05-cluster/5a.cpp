// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Your tests of 5a. Each needs a title of its own, and a tag of its own: [5a.my7], [5a.my-idea].
//
// An Endpoint is one node's Calls in virtual time, and the test plays the network frame by frame
// (testkit/cluster/endpoint.hpp). A frame is its kind, its id, the time that is left, and its
// payload.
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
