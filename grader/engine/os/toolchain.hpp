// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Where the compiler is installed, if not with the system: a conda environment, or /opt/gcc.
//
// Interface:
//   find_in_path(command)         the program's path; empty if there is none
//   toolchain_folders(compiler)   what a sandbox has to show for this compiler and its programs
//   toolchain_folders()           the same for CXX
//   toolchain_prefix()            the folder above CXX's bin/
//
// Invariant: a prefix may be somebody's home, so only a conda environment is shown whole.
// Thread rule: any.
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
