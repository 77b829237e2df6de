// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How one of the course's own tests says that this machine can't run it, or the rest of it.
//
// Interface:
//   if (tool.empty()) return skip("there is no clang-tidy");
// Invariant: a skipped test is never counted as passed, and a test that ends without an assertion
// and without skip() fails.
// Thread rule: call skip() only from the thread that runs the test.
#pragma once

#include <string_view>

namespace grader::tests {

void skip(std::string_view reason);

}  // namespace grader::tests
