// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Remembers what `handout --withhold` has left out, so that later handouts and the feedback of
// `class` leave it out too.
//
// Interface:
//   remember_withheld(course, handed)  records in teacher/ which hints and answers a handout lacks
//   with_withheld_hints(course)        the course, with the recorded tasks added to `without_hints`
//                                      and `without_answers`
//
// Thread rule: no lock is taken, so two calls at the same time must not write the same files.
#pragma once

#include <grader/course/manifest.hpp>

namespace grader {

void remember_withheld(const Course& course, const Syllabus& handed);
Course with_withheld_hints(Course course);

}  // namespace grader
