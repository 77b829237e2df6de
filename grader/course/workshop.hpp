// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Looks up the tests, functions and slides of a lab's workshop evening (docs/workshop.md).
//
// Interface:
//   path_and_bonus(lab)       the ids of the tests that all guests work through (the "path"),
//                             followed by the bonus tests for guests who finish early
//   workshop_part(text)       splits an entry of Lab::workshop_parts into file and function
//   blank_parts(lab)          the functions that guests write, including those for the bonus tests
//   short_contract(function)  a brief description of what guests must write in this function, in
//                             the current language; empty if there is none
//   talk_folder(course, lab)  the folder with the lab's slides, card and invitation. has_talk()
//                             says whether it exists
//
// Thread rule: no shared state; only reads files.
#pragma once

#include <grader/course/manifest.hpp>

#include <filesystem>
#include <string>
#include <vector>

namespace grader {

// ./grade take-home writes the workshop's lab id to this file in the guest's clone. ./grade next
// removes the file after it has greeted the guest.
inline constexpr const char* taken_home_file = ".grader/taken-home";

// The folder into which the scheduler game is exported for lab 02's workshop.
inline constexpr const char* exported_scheduler = "build/scheduler";

struct WorkshopPart {
  std::string file;  // relative to the lab's folder
  std::string function;
};

std::vector<std::string> path_and_bonus(const Lab& lab);
WorkshopPart workshop_part(const std::string& text);
std::vector<WorkshopPart> blank_parts(const Lab& lab);
std::string short_contract(const std::string& function);
std::filesystem::path talk_folder(const Course& course, const Lab& lab);
bool has_talk(const Course& course, const Lab& lab);

}  // namespace grader
