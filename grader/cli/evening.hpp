// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A workshop's handout has one path of tests. Without words, ./grade, next and watch are about it.
//
// Interface:
//   evening_tests(course, lab)    in the order of the path
//   evening_line(course, lab)     "3 of 7 ...", by the last verdicts; after the last, the finale
//   show_evening(context, lab)    ./grade: builds all that the evening needs, and shows the path
// Thread rule: the main thread.
#pragma once

#include <grader/cli/context.hpp>

#include <string>
#include <vector>

namespace grader {

std::vector<const Test*> evening_tests(const Course& course, const Lab& lab);
std::string evening_line(const Course& course, const Lab& lab);
void show_evening(Context& context, const Lab& lab);

}  // namespace grader
