// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads the dependency file that a compiler writes with -MMD. Thread rule: pure.
#pragma once

#include <string>
#include <vector>

namespace grader {

// The prerequisites (file names) in a make rule that the compiler wrote for the target "unit".
std::vector<std::string> prerequisites_in(const std::string& rule);

}  // namespace grader
