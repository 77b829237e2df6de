// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The commit indexes of a cluster's Raft groups at the time of a backup, as in "0:17 1:4031".
// They never decrease, unless the cluster's folders were replaced by older copies.
//
// Interface:
//   record_positions(file, positions)   stores them in an extended attribute of the file, if the
//                                       file system supports that
//   has_gone_back(path, positions)      is any index lower than the one stored with that file?
// Thread rule: any thread.
#pragma once

#include <filesystem>
#include <string>

namespace patina::app {

void record_positions(int file, const std::string& positions);
bool has_gone_back(const std::filesystem::path& path, const std::string& positions);

}  // namespace patina::app
