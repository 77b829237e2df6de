// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Step 5, run: every test of one program, each in a process of its own.
//
// Interface: run_program(..., program, ...) fills in the results of the tests of one program.
//
// Invariants: a program that dies or stalls before it greets is tried once more, with the next
// test; after the second time all its tests get that verdict. A test gets a fifth of its time
// limit if `hangs` allows it.
// Thread rule: several programs may be run at once.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/course/request.hpp>
#include <grader/engine/build/program.hpp>
#include <grader/engine/judge/hangs.hpp>
#include <grader/report/result.hpp>

#include <functional>

namespace grader {

void run_program(const Course& course, const Request& request, Program& program, Hangs& hangs,
                 const std::function<void(const TestResult&)>& on_test);

}  // namespace grader
