// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Lists the functions that a C++ file defines at namespace scope.
//
// Interface: functions_defined_in(text) returns the functions in the order in which they appear.
//
// Like declarations.hpp, this is not a full parser: it ignores namespaces, and compares types by
// their spelling.
// Thread rule: pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace grader {

struct DefinedFunction {
  std::string name;
  std::string parameter_types;  // without the parameters' names

  bool operator==(const DefinedFunction&) const = default;
};

std::vector<DefinedFunction> functions_defined_in(std::string_view text);

}  // namespace grader
