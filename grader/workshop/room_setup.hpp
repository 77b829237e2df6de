// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The steps that ./grade room takes before the room opens.
//
// Interface:
//   open_room_folder(course, is_new)   creates and locks the room's folder, and empties it if asked
//   keep_language(course, roster)      stores the language that the host has named, or switches to
//                                      the stored one
//   begin_lab(roster, lab)             switches the room to another lab
//   require_course_address(address)    throws a UsageError unless guests can safely type it
//   export_scheduler(course)           builds the game You Are the Scheduler for the phones
//   reopening_command(options)         the command that opens the room again at the same address
// Thread rule: the main thread, before any other starts.
#pragma once

#include <grader/workshop/commands.hpp>
#include <grader/workshop/roster.hpp>

namespace grader::workshop {

inline constexpr const char* room_folder = ".grader/room";

std::filesystem::path open_room_folder(const Course& course, bool is_new);
void keep_language(const Course& course, Roster& roster);
void begin_lab(Roster& roster, const std::string& lab);
void require_course_address(const std::string& address);
void export_scheduler(const Course& course);
std::string reopening_command(const RoomOptions& options);

}  // namespace grader::workshop
