// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The commit indexes of a cluster's Raft groups at the time of a backup, as in "0:17 1:4031".
// They never fall, unless the cluster's folders were replaced by older copies.
//
// Interface:
//   record_positions(file, positions)   in an extended attribute, if the file system has them
//   has_gone_back(path, positions)      is one of these lower than in the record of that file?
// Thread rule: any thread.
#pragma once

#include <filesystem>
#include <string>

namespace patina::app {

void record_positions(int file, const std::string& positions);
bool has_gone_back(const std::filesystem::path& path, const std::string& positions);

}  // namespace patina::app
