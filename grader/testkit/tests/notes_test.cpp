// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of notes: their order, their limits, and that a broken description cannot harm the test.
#include <testkit/catch.hpp>
#include <testkit/noted_call.hpp>

#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>

#include <algorithm>
#include <stdexcept>
#include <string>
#include <thread>

namespace {

// Turns notes on for one test only. The other tests of this program run on the same thread, and
// must not keep notes.
struct NotingTest {
  NotingTest() { testkit::begin_notes(); }
  const testkit::NotesPaused restores_at_its_end;
};

}  // namespace

TEST_CASE("Notes tell the newest state of each name, and then the events, newest first") {
  const NotingTest noting;
  testkit::note_state("a", [] { return "old a"; });
  testkit::note_state("b", [] { return "b"; });
  testkit::note_state("a", [] { return "new a"; });
  testkit::note_parts("first ", std::string("a\0", 2) + std::string(300, 'x'));
  testkit::note_step(7);
  CHECK(testkit::noted_call([] { return 3; }, "sum(", std::vector<int>{1, 2}, ")") == 3);
  CHECK_THROWS_AS(testkit::noted_call([]() -> int { throw std::range_error(""); }, "f(\n)"),
                  std::range_error);
  CHECK(testkit::take_notes() ==
        "new a\nb\nWhat happened, the newest first:\n"
        "step 7  f(\n        ) has not returned\n"
        "step 7  sum({1, 2}) returns 3\n"
        "set-up  first \"a\\00{x*300}\"\n");
}

TEST_CASE("Notes are bounded, however much is noted") {
  const NotingTest noting;
  for (int i = 0; i < 1000; ++i) {
    const auto lines = [] { return std::string(1000, 'x') + std::string(100, '\n') + "end"; };
    testkit::note_state(std::to_string(i), lines);
    testkit::note_event(lines);
  }
  const std::string text = testkit::take_notes();
  CHECK(std::count(text.begin(), text.end(), '\n') <= 36);
  CHECK(text.find(std::string(241, 'x')) == std::string::npos);
}

TEST_CASE("A description that calls a stub, asserts or never ends costs only notes") {
  const std::vector<testkit::Describe> broken = {
      []() -> std::string { patina::not_implemented("3a", "anything"); },
      []() -> std::string { patina::fail_assertion("broken"); },
      [] {
        for (volatile bool goes_on = true; goes_on;) {
        }
        return std::string();
      }};
  for (const testkit::Describe& describe : broken) {
    const NotingTest noting;
    testkit::note_state("broken", describe);
    testkit::note_event("an event");
    CHECK(testkit::take_notes() == "What happened, the newest first:\nset-up  an event\n");
  }
}

TEST_CASE("Nothing is noted in a pause, or by another thread") {
  const NotingTest noting;
  {
    const testkit::NotesPaused paused;
    testkit::note_event("paused");
  }
  std::thread([] { testkit::note_event("elsewhere"); }).join();
  CHECK(testkit::keeps_notes());
  CHECK(testkit::take_notes().empty());
}
