// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Generates a handout's versions of the course's pages. The originals do not fit, because they
// refer to the reference solution, which a handout does not contain.
//
// Interface: page_in_handout(course, plan, path) is the text of this page in the handout.
//
// README.md and docs/student.md are made from the templates under grader/engine/handout/pages/. In
// a template, @LABS@ is the table of the labs, and @FIRST@ and @LAB@ are the first task and lab
// that the learner has to write. A line "<!-- section: Verdicts -->" inserts that section of the
// course's page.
//
// A lab's README and introduction gain a note on how much of the lab the handout contains. A
// workshop's README, in English and in Chinese, is made from a template, in which
// @STEPS@, @PARTS@ and @FINALE@ describe the exercises. Any other page only goes through
// open_page().
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/engine/handout/contents.hpp>

#include <string>

namespace grader {

inline constexpr const char* handout_templates = "grader/engine/handout/pages/";

std::string page_in_handout(const Course& course, const HandoutPlan& plan, const std::string& path);

}  // namespace grader
