// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Makes an archive of a folder.
//
// Interface: pack(folder, entries, archive, kind) writes the entries of the folder, with all that
// is below them, by CMake, which every machine with this grader has. The archive is whole, or it is
// not there and a MachineError says why. Thread rule: one writer an archive.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace grader {

// In an undated zip all times are those of 1980, so that the same files give the same bytes.
enum class Archive { tar, tar_gz, zip, undated_zip };

void pack(const std::filesystem::path& folder, const std::vector<std::string>& entries,
          const std::filesystem::path& archive, Archive kind);

}  // namespace grader
