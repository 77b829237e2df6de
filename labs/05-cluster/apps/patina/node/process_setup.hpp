// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a node's process arranges with the operating system.
//
// Interface:
//   set_up_process()           no closed pipe or full file kills it, and its new files are private.
//                              If it runs out of memory, threads or CPU time, it says so last.
//                              An abort first gives the log a second to be written
//   hide_rows(folder)          makes an existing rows.db as private as the folder's identity
// Thread rule: call both before other threads begin.
#pragma once

#include <filesystem>

namespace patina::app {

void set_up_process();
void hide_rows(const std::filesystem::path& folder);

}  // namespace patina::app
