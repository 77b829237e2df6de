// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Keeps the names of a test apart from those that a learner's header declares or makes visible
// (docs/decisions/0073-tests-keep-their-names.md).
//
// Interface:
//   test_namespace(text)           the namespace of one test file
//   line_directive(line, path)     makes a copy's errors and debug info name the original file
//   scoped_test(path, text)        a copy whose code is in that namespace
//   without_test_namespaces(text)  a compiler's output as if there were no such namespace
//   ambiguous_names(output)        the names that the compiler could not resolve
//   with_own_names(text, names)    a copy in which `names` cannot resolve to a learner's function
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

std::set<std::string> ambiguous_names(const std::string& output);
std::string with_own_names(const std::string& text, const std::set<std::string>& names);

}  // namespace grader
