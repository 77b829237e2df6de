// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Keeps the names in a test from clashing with the names that a learner's header declares or makes
// visible (docs/decisions/0073-tests-keep-their-names.md).
//
// Interface:
//   test_namespace(text)           the name of a namespace that is unique to this test file
//   line_directive(line, path)     a #line directive, so that errors and debug info name the
//                                  original file instead of its copy
//   scoped_test(path, text)        a copy of the test file, wrapped in its test_namespace()
//   without_test_namespaces(text)  a compiler's output, with these namespaces removed from names
//   with_clashes_of(output, known) `known`, and the names that the compiler reported as ambiguous
//   with_own_names(text, clashes)  a copy in which these names mean what their author meant
//
// Invariant: a copy has the line numbers of its original. Thread rule: pure functions.
#pragma once

#include <set>
#include <string>

namespace grader {

std::string test_namespace(const std::string& text);
std::string line_directive(std::size_t line, const std::string& path);
std::string scoped_test(const std::string& path, const std::string& text);
std::string without_test_namespaces(const std::string& output);

struct Clashes {
  std::set<std::string> calls;       // several functions of this name fit a call equally well
  std::set<std::string> references;  // the name means two things that are not both functions

  bool operator==(const Clashes&) const = default;
};

Clashes with_clashes_of(const std::string& output, Clashes known = {});
std::string with_own_names(const std::string& text, const Clashes& clashes);

}  // namespace grader
