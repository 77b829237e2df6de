// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds each co_await in the braces of an initializer, such as `Pair pair{a, co_await f()}`. If the
// coroutine is destroyed at that co_await, GCC may not destroy the members before it
// (docs/coroutines.md).
//
// Interface: awaits_in_braces(text) returns the line of each, in ascending order.
// Thread rule: pure.
#pragma once

#include <string>
#include <vector>

namespace grader {

std::vector<unsigned> awaits_in_braces(const std::string& text);

}  // namespace grader
