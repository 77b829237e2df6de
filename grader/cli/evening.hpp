// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The handout for a workshop evening has a "path": a short list of tests that guests work through
// in order. In such a handout, ./grade, next and watch follow the path when they get no arguments.
//
// Interface:
//   evening_tests(course, lab)             the path's tests in order, followed by the bonus tests
//                                          once the path is done
//   evening_report(context, lab, run, n)   reports the nth test that does not pass, without points
//                                          or minutes, and a count such as "3 of 7". Once the path
//                                          is done, it adds the closing message
//   evening_story(context, run, id, rows)  only the part of the report about the test `id`
//   show_evening(context, lab)             implements ./grade without arguments: builds all that
//                                          the evening needs, and shows the path
//   greet_at_home(course, task)            after take-home has copied a guest's work into a clone,
//                                          says once that the full lab asks for more than the
//                                          workshop did
// Thread rule: the main thread.
#pragma once

#include <grader/cli/context.hpp>
#include <grader/report/result.hpp>

#include <string>
#include <vector>

namespace grader {

bool is_path_done(const Course& course, const Lab& lab);
std::vector<const Test*> evening_tests(const Course& course, const Lab& lab);
// REQUIRES: `run` contains the test `id`, and that test did not pass.
std::string evening_story(Context& context, const RunResult& run, const std::string& id, int rows);
// `rows` is the height that the screen of `watch` has left, or 0 in another command.
std::string evening_report(Context& context, const Lab& lab, const RunResult& run,
                           std::size_t shown, int rows = 0);
void show_evening(Context& context, const Lab& lab);
void greet_at_home(const Course& course, const Task& task);

}  // namespace grader
