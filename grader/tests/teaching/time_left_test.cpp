// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// `class` estimates early how long the judging will take, but does not repeat its estimate after
// every submission.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/time_left.hpp>

#include <catch2/catch.hpp>

using namespace grader;

TEST_CASE("a long run of class estimates the time that is left", "[class]") {
  using std::chrono::minutes;
  load_catalogue(PATINA_ROOT);
  CHECK(has(time_left(minutes(7), 1, 120), "left: 120. At this pace they take about 14 hours."));
  CHECK(has(time_left(minutes(8), 4, 10), "about 20 minutes."));
  CHECK(time_left(minutes(8), 3, 10).empty());
  CHECK(time_left(minutes(1), 8, 10).empty());
  CHECK(time_left(minutes(60), 16, 0).empty());
}
