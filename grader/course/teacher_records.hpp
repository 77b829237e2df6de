// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The records of what a teacher's handouts have given away and withheld. They are in teacher/, so
// that they are committed with the teacher's other files, and every clone has them.
//
// Interface:
//   recorded_lines(root, name)       the lines of a record; none if there is no such record
//   record_lines(root, name, lines)  adds these lines; throws if they cannot be written
//   move_old_records(root)           moves the records from .grader/, where releases up to 0.7.0
//                                    kept them; throws if they cannot be written
//   has_teachers_settings(root)      does teacher/ hold anything besides the records?
//
// Invariant: a line that was recorded is never lost, even if a move is interrupted.
// Thread rule: one writer for each clone.
#pragma once

#include <filesystem>
#include <set>
#include <string>

namespace grader {

inline constexpr const char* given_code_record = "handed-out.txt";
// These two have a task's id on each line.
inline constexpr const char* withheld_hints_record = "withheld-hints.txt";
inline constexpr const char* withheld_answers_record = "withheld-answers.txt";

std::set<std::string> recorded_lines(const std::filesystem::path& root, const std::string& name);
void record_lines(const std::filesystem::path& root, const std::string& name,
                  const std::set<std::string>& lines);
void move_old_records(const std::filesystem::path& root);
bool has_teachers_settings(const std::filesystem::path& root);

}  // namespace grader
