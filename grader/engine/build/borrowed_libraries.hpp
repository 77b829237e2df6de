// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade submit judges in a copy of the learner's own course, the lender. The copy's testkit is
// the lender's, so CMake never runs in the copy: its programs are built by the lender's recipes,
// and link the libraries in the lender's build folder.
//
// Interface: borrow_libraries(copy, tests, options, progress) brings the libraries that these tests
// need up to date in the lender's build folder. If that fails, the result is not `is_configured`.
//
// REQUIRES: lender_of(copy.root) is not empty (course/original_course.hpp), and no other grader
// works in the copy.
// Thread rule: as build().
#pragma once

#include <grader/engine/build/test_programs.hpp>

#include <vector>

namespace grader {

BuildResult borrow_libraries(const Course& copy, const std::vector<WantedTest>& tests,
                             const TestBuild& options, const Progress& progress);

}  // namespace grader
