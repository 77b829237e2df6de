// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Compares a pure function with the known answers of many random cases.
//
//   check_answers(500, draw_case, &Case::sum, [](const Case& c) { return add(c.left, c.right); });
//
// draw_case(random, size) gets sizes that rise from 0 to 7, so the first case that fails is a small
// one. That case is run again with notes enabled, so that the report shows the call
// (testkit/noted_call.hpp). Unlike check_cases, this function does not start a process for each
// case, so it can afford thousands of cases.
// Thread rule: one thread.
#pragma once

#include <patina/base/random.hpp>
#include <testkit/channel.hpp>
#include <testkit/check.hpp>
#include <testkit/noted_call.hpp>

#include <cstdint>
#include <source_location>

namespace testkit::cluster {

template <class Case, class Answer, class Solve>
void check_answers(std::uint64_t count, Case (*draw_case)(patina::base::Random&, std::uint64_t),
                   Answer Case::*expected, const Solve& solve,
                   std::source_location where = std::source_location::current()) {
  step("try random cases, from small to large", where);
  patina::base::Random random(seed());
  for (std::uint64_t i = 0; i < count; ++i) {
    const Case drawn = draw_case(random, 8 * i / count);
    const Answer actual = [&] {
      const NotesPaused paused;
      return solve(drawn);
    }();
    if (actual == drawn.*expected) continue;
    step(drawn.story(), where);
    solve(drawn);
    check(false, NoteText().add("the answer is ", drawn.*expected, "; actual: ", actual).words,
          where);
    return;
  }
}

}  // namespace testkit::cluster
