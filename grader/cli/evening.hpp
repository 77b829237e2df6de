// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A workshop's handout has one path of tests. Without words, ./grade, next and watch are about it.
//
// Interface:
//   evening_tests(course, lab)             in the order of the path; once it is_path_done, also
//                                          those of the bonus
//   evening_report(context, lab, run, n)   the nth test that does not pass, without points and
//                                          minutes; then "3 of 7", and after the last the finale
//   evening_story(context, run, id, rows)  only the part about that test
//   show_evening(context, lab)             ./grade: builds all that is needed, and shows the path
//   greet_at_home(course, task)            in a clone, before the first task of the lab that
//                                          take-home has brought: says once that more is asked here
// Thread rule: the main thread.
#pragma once

#include <grader/cli/context.hpp>
#include <grader/report/result.hpp>

#include <string>
#include <vector>

namespace grader {

bool is_path_done(const Course& course, const Lab& lab);
std::vector<const Test*> evening_tests(const Course& course, const Lab& lab);
// REQUIRES: the run holds this test, and it does not pass.
std::string evening_story(Context& context, const RunResult& run, const std::string& id, int rows);
std::string evening_report(Context& context, const Lab& lab, const RunResult& run,
                           std::size_t shown, int rows = 0);  // 0: of any height
void show_evening(Context& context, const Lab& lab);
void greet_at_home(const Course& course, const Task& task);

}  // namespace grader
