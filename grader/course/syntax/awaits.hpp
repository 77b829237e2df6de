// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds the uses of co_await that GCC 12 miscompiles (docs/coroutines.md).
//
// Interface: await_traps(text) returns these uses, in the order in which they appear in the text.
// Thread rule: pure.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace grader {

struct AwaitTrap {
  enum class Kind : std::uint8_t {
    temporary,  // co_await f(Pair{a, b}), or a lambda that captures by move: destroyed twice
    in_braces,  // Pair pair{a, co_await f()}
  };

  Kind kind = Kind::temporary;
  unsigned line = 0;
};

std::vector<AwaitTrap> await_traps(const std::string& text);

}  // namespace grader
