// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a lab's evening consists of (docs/workshop.md).
//
// Interface:
//   path_and_bonus(lab)        the ids of the path's tests, and then those for guests who are early
//   workshop_part(text)        a line of workshop_parts, taken apart
//   blank_parts(lab)           the functions that guests write, those of the bonus included
//   short_contract(function)   in the current language; empty if the function has none
//   talk_folder(course, lab)   holds the lab's slides, card and invitation, if it has_talk
//
// Thread rule: as the file system.
#pragma once

#include <grader/course/manifest.hpp>

#include <filesystem>
#include <string>
#include <vector>

namespace grader {

// In a clone: the id of the lab whose evening take-home has brought, until `next` has said so.
inline constexpr const char* taken_home_file = ".grader/taken-home";

inline constexpr const char* exported_scheduler = "build/scheduler";  // the game of lab 02's room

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
