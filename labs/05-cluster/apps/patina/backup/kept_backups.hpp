// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Keeps a copy of an earlier backup before `patina backup` replaces that file (decision 79).
//
// Interface:
//   keep_for_good(path, origin)    keeps the file as PATH.2026-12-23T182416Z. Patina never deletes
//                                  such a copy
//   keep_in_doubt(path, origin)    keeps the file as PATH.2026-12-23T182416Z.kept, and deletes this
//                                  cluster's earlier .kept copies, except the largest
// Thread rule: one thread.
#pragma once

#include "backup_file.hpp"

#include <filesystem>

namespace patina::app {

BackupStep keep_for_good(const std::filesystem::path& path, const BackupOrigin& origin);
BackupStep keep_in_doubt(const std::filesystem::path& path, const BackupOrigin& origin);

}  // namespace patina::app
