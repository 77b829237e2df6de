// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A death test for code that lets one thread in, and asserts if a second one enters.
//
// Interface:
//   const WayIn enter = [](const std::function<void()>& inside) { Guard guard; inside(); };
//   CHECK(ending_of_entry_race(enter) == kAssertion);
//
// The first thread is stopped at each basic block of its way in, and the second one enters
// meanwhile. This finds a check-then-act race on a std::atomic, which the explorer does not see.
// The test's file must include testkit/work.hpp, so that the grader instruments it.
// Thread rule: as for death_of().
#pragma once

#include <functional>
#include <string>

namespace testkit {

using WayIn = std::function<void(const std::function<void()>& inside)>;

// kAssertion if each race ends with one; otherwise how the first other race ended.
std::string ending_of_entry_race(const WayIn& enter);

}  // namespace testkit
