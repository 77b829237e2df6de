// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Locates a compiler that is installed outside the system's folders, as in conda or /opt/gcc.
//
// Interface:
//   find_in_path(command)         the program's path; empty if there is none
//   toolchain_folders(compiler)   the folders that a sandbox has to expose for this compiler
//   toolchain_folders()           the same for the compiler in the environment variable CXX
//   toolchain_prefix()            the folder above CXX's bin/
//
// Invariant: a sandbox sees the whole prefix only if the prefix is a conda environment. Any other
// prefix might be somebody's home folder, so only subfolders such as bin/ and lib/ are exposed.
// Thread rule: safe to call from any thread.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace grader::os {

std::filesystem::path find_in_path(const std::string& command);
std::vector<std::filesystem::path> toolchain_folders(const std::filesystem::path& compiler);
const std::vector<std::filesystem::path>& toolchain_folders();
const std::filesystem::path& toolchain_prefix();

}  // namespace grader::os
