// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Locates a compiler and a CMake that are installed outside the system's folders, as in conda or
// /opt/gcc.
//
// Interface:
//   find_in_path(command)        the program's path; empty if there is none
//   gcc_behind(compiler)         PREFIX/bin/g++ of the GCC whose libraries this compiler uses. The
//                                compiler may be a script or a link that starts that GCC
//   compiler_folders(compiler)   what a sandbox has to expose for this compiler
//   cmake_folders(cmake)         the same for CMake, which may be a link
//   toolchain_folders()          all of that, for the compiler in CXX and the CMake in PATH
//   toolchain_prefix()           the PREFIX of the GCC behind CXX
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
std::filesystem::path gcc_behind(const std::filesystem::path& compiler);
std::vector<std::filesystem::path> compiler_folders(const std::filesystem::path& compiler);
std::vector<std::filesystem::path> cmake_folders(const std::filesystem::path& cmake);
const std::vector<std::filesystem::path>& toolchain_folders();
std::filesystem::path toolchain_prefix();

}  // namespace grader::os
