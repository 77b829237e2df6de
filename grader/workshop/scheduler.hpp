// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The game "You Are the Scheduler" as static files (docs/scheduler.md).
//
// Interface:
//   scheduler_game(root, progress)   the page, and the graphs of the levels, which are recorded if
//                                    need be. A MachineError if they can't be built
//   export_game(files, folder)       writes those that differ, and removes those that an earlier
//                                    export wrote and the game no longer has
//   require_export_folder(folder)    a UsageError unless it is new, empty, or an earlier export
//   serve_scheduler(files, port)     until SIGINT or SIGTERM
// Thread rule: the main thread.
#pragma once

#include <grader/course/request.hpp>
#include <grader/workshop/step.hpp>

namespace grader::workshop {

inline constexpr const char* scheduler_folder = "grader/workshop/scheduler";

GameFiles scheduler_game(const std::filesystem::path& root, const Progress& progress);
void require_export_folder(const std::filesystem::path& folder);
void export_game(const GameFiles& files, const std::filesystem::path& folder);
int serve_scheduler(GameFiles files, int port);

}  // namespace grader::workshop
