// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Builds programs of code that nobody trusts: every compiler runs in a sandbox.
//
// Interface:
//   build_enclosed(course, options, programs, progress)   as build_tests(); each program keeps the
//                                                         sandbox that it was built in
//
// REQUIRES: the course is a pristine copy (submission/pristine.hpp).
// Invariant: a compiler sees the hidden tests only while it compiles them. The build system asks
// for the names of all files each time, so at other times empty files of the same names stand
// there. Thread rule: as build().
#pragma once

#include <grader/engine/build/program.hpp>

#include <deque>

namespace grader {

BuildResult build_enclosed(const Course& course, TestBuild options, std::deque<Program>& programs,
                           const Progress& progress);

}  // namespace grader
