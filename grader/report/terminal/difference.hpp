// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Shows where two long values differ.
//
// Interface: difference_of(expected, actual) returns an excerpt of each value. The differing part
// is between >> and <<, with a little of what the values share on both sides:
//
//     ...a@30, >>b@20, <<c@10...
//     ...a@30, >><<c@10...
//
// It returns nothing for values that are short, equal, or different from start to end.
// Invariant: an excerpt is one line, and never splits a UTF-8 character.
// Thread rule: pure.
#pragma once

#include <optional>
#include <string>

namespace grader {

struct MarkedDifference {
  std::string expected;
  std::string actual;
};

std::optional<MarkedDifference> difference_of(const std::string& expected,
                                              const std::string& actual);

}  // namespace grader
