// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Detects that a cluster was rolled back since its last backup. Each backup records the positions
// of the cluster: the commit index of each Raft group, as in "0:17 1:4031". These indexes never
// decrease, unless the cluster's folders were replaced by older copies.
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
