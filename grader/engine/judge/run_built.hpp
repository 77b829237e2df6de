// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs the tests of programs that have been built.
//
// Interface:
//   run_built(course, request, programs, hangs, progress)
//       runs all their tests, on several workers
//   run_until_failure(course, request, programs, hangs, progress)
//       runs them one at a time, in the request's order, until one does not pass. Returns the ids
//       of the tests after that one
//   blame_machine(sentence, output, program)
//       explains the GRADER_ERROR of the program's tests that have no verdict yet
//   job_count(request)   the number of workers, and of compilers
//
// Thread rule: called from one thread, while no compiler of this process runs.
#pragma once

#include <grader/engine/build/program.hpp>
#include <grader/engine/judge/hangs.hpp>

#include <deque>
#include <set>
#include <string>

namespace grader {

void run_built(const Course& course, const Request& request, const std::deque<Program>& programs,
               Hangs& hangs, const Progress& progress);
std::set<std::string> run_until_failure(const Course& course, const Request& request,
                                        const std::deque<Program>& programs, Hangs& hangs,
                                        const Progress& progress);
void blame_machine(const std::string& sentence, const std::string& output, Program& program);
int job_count(const Request& request);

}  // namespace grader
