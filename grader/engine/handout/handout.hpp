// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Makes a handout: a course folder for learners, without the answers (docs/decisions/0034).
//
// Interface:
//   plan_handout(course, through, workshop, given)   what the words mean, or a UsageError
//   make_handout(course, plan, folder)   writes it; nothing, with a list, if something leaks
//   untracked_notes(course, plan)        tells the teacher which untracked files go along and which
//                                        don't; without a plan, for the whole course
//
// Invariant: the folder appears whole and checked, or not at all.
// Thread rule: one writer a folder.
#pragma once

#include <grader/engine/handout/contents.hpp>

#include <cstddef>
#include <string>
#include <vector>

namespace grader {

struct Handout {
  std::size_t files = 0;
  std::vector<std::string> leaks;  // a sentence each; if there is one, nothing was handed out
};

HandoutPlan plan_handout(const Course& course, const std::string& through,
                         const std::string& workshop, std::string given = "");
Handout make_handout(const Course& course, const HandoutPlan& plan,
                     const std::filesystem::path& folder);
std::vector<std::string> untracked_notes(const Course& course, const HandoutPlan* plan);

}  // namespace grader
