// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Takes hints, and the answers to the pages' questions, out of a handout's files.
//
// Interface: withhold_help(course, syllabus, files), for the tasks that the syllabus names.
//
// Hints are a task's section of hints.md, its translation, and files like 3j-hints.json. Answers
// are the <details> blocks titled "Answer". Other <details> blocks also give something away, so
// they are removed if either hints or answers are withheld. Blocks about given code are never
// removed. A page that belongs to a lab, but to no single task, loses its blocks if any task of
// that lab is named.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/engine/handout/contents.hpp>

namespace grader {

void withhold_help(const Course& course, const Syllabus& syllabus, std::vector<HandoutFile>& files);

}  // namespace grader
