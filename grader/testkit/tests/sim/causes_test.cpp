// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests which faults the report of a failed run shows.
#include <testkit/sim/run.hpp>

#include "counting.hpp"

using namespace counting;

namespace {

// Cuts the link while the client's first request is in flight, calls `after`, and fails the run.
Caught run_with_cut(const std::function<void(World&)>& after) {
  return records_of("PATINA1 n 80 x 7\nunshrunk\n", [&] {
    simulate(with(even()), [&](Run& run) {
      Counter counter;
      add_toy(run.world(), counter, [] {});
      run.show([](ActorId id) { return Lane{{"role", id == 1 ? "leader" : "follower"}}; });
      run.world().run_for(1ms);
      run.world().cut(1, 2);
      after(run.world());
      run.fail("toy.few", "nothing is counted");
    });
  });
}

}  // namespace

TEST_CASE("run: a message that a cut catches on its way is lost after the cut is told") {
  const std::string moments = run_with_cut([](World& world) { world.run_for(20ms); }).moments();
  CHECK(moments.find(R"("kind":"send")") < moments.find(R"("kind":"cut")"));
  CHECK(moments.find(R"("kind":"cut")") < moments.find(R"("kind":"lose")"));
  CHECK(moments.find(R"("kind":"lose")") < moments.find(R"("fate":"cut")"));
  CHECK(moments.find(R"("fate":"cut")") != std::string::npos);
}

TEST_CASE("run: the cut to which messages are lost is told, however many faults follow") {
  const Caught caught = run_with_cut([](World& world) {
    for (int i = 0; i < 40; ++i) {
      world.crash(2);
      world.restart(2);
    }
    world.run_for(2s);
  });
  CHECK(caught.moments().find(R"("kind":"cut")") < caught.moments().find(R"("fate":"cut")"));
  CHECK(count_of(caught, "moment") <= 31);
}

TEST_CASE("run: the timeline has each role, crash and cut") {
  const Caught caught = run_with_cut([](World& world) { world.crash(2); });
  CHECK(caught.field("simulated", "timeline") ==
        R"(0\u0009client\u0009role=leader\u000a0\u0009counter\u0009role=follower\u000a)"
        R"(1000\u0009\u0009client>counter\u000a1000\u0009counter\u0009down\u000a)");
}
