// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 2b in this file. Give each test a unique title and a unique tag, such as
// [2b.my7] or [2b.my-idea].
//
// These tests have one thread. Those in explore/ have several. ending_of(f) runs f in a child
// process, and says whether f failed an assertion. blame_of(f) returns the source line that the
// failed assertion reports. You can compare that line with this_line().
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
