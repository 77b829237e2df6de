// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reading the clashing names from a compiler's output.
#include <grader/engine/build/name_clashes.hpp>

#include <catch2/catch.hpp>

namespace grader::name_clashes_test {

TEST_CASE("An ambiguous name is found in the words of either compiler, also inside a template") {
  const std::string output =
      "x.cpp:1:1: error: call of overloaded 'plain(int)' is ambiguous\n"
      "x.cpp:2:1: error: call of overloaded 'generic(int)' is ambiguous [-Wtemplate-body]\n"
      "x.cpp:3:1: error: reference to 'value' is ambiguous [-Wtemplate-body]\n"
      "x.cpp:4:1: error: call to 'clang' is ambiguous\n"
      "x.cpp:5:1: error: 'other' was not declared in this scope [-Wtemplate-body]\n";
  CHECK(ambiguous_names(output) == std::set<std::string>{"plain", "generic", "value", "clang"});
}

}  // namespace grader::name_clashes_test
