// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Sets up a node's process: signal handlers, file permissions, and the handling of resource limits.
//
// Interface:
//   set_up_process()           ignores SIGPIPE and SIGXFSZ, and makes new files private. If the
//                              process runs out of memory, threads or CPU time, its last line of
//                              output says so. An abort first waits up to a second for the log
//   hide_rows(folder)          makes an existing rows.db as private as the file identity.0 in the
//                              same folder. Group and others lose each permission that they do not
//                              have on identity.0
// Thread rule: call both before other threads begin.
#pragma once

#include <filesystem>

namespace patina::app {

void set_up_process();
void hide_rows(const std::filesystem::path& folder);

}  // namespace patina::app
