// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Builds the game "You Are the Scheduler" as static files, and exports or serves them
// (docs/scheduler.md).
//
// Interface:
//   scheduler_game(root, progress)   returns the page and the levels' graphs, and records the
//                                    graphs if necessary. Throws a MachineError if that build fails
//   export_game(files, folder)       writes the files that have changed, and removes those of an
//                                    earlier export that the game no longer has
//   require_export_folder(folder)    throws a UsageError unless the folder is new, empty, or an
//                                    earlier export
//   serve_scheduler(files, port)     serves the game until SIGINT or SIGTERM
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
