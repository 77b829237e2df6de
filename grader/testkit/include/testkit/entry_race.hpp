// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A death test for code that lets one thread in, and asserts if a second one enters.
//
// Interface:
//   const WayIn enter = [](const std::function<void()>& inside) { Guard guard; inside(); };
//   CHECK(ending_of_entry_race(enter) == kAssertion);
//
// The test stops the first thread at each basic block of the entry code in turn, and lets the
// second thread enter meanwhile. This finds a check-then-act race on a std::atomic, which the
// explorer does not see.
// The test's file must include testkit/work.hpp, so that the grader instruments it.
// Thread rule: as for death_of().
#pragma once

#include <functional>
#include <string>

namespace testkit {

using WayIn = std::function<void(const std::function<void()>& inside)>;

// Returns kAssertion if every race ends in an assertion. Otherwise describes the first that did
// not.
std::string ending_of_entry_race(const WayIn& enter);

}  // namespace testkit
