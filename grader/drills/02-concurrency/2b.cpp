// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Your tests of 2b. Each needs a title of its own, and a tag of its own: [2b.my7], [2b.my-idea].
//
// These tests have one thread. Those in explore/ have several. ending_of(f) runs f in a child
// process, and says whether it asserted. blame_of(f) is the line that the assertion blames, which
// you can compare with this_line().
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>

#include <patina/mutex.hpp>

#include <stdexcept>

using namespace testkit;

TEST_CASE("An exception under the lock poisons the value", "[2b.my1]") {
  const patina::Mutex<int> mutex(7);
  const auto fail = [&] {
    const auto guard = mutex.lock().value();
    throw std::runtime_error("half done");
  };
  step("throw while a guard lives");
  CHECK_THROWS_AS(fail(), std::runtime_error);
  CHECK(mutex.is_poisoned());
  CHECK(ending_of([&] { mutex.with([](int&) {}); }) == kAssertion);
}
