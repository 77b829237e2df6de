// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/os/toolchain.hpp>

#include <unistd.h>

#include <cstdlib>
#include <sstream>

namespace grader::os {
namespace fs = std::filesystem;
namespace {

fs::path chosen_compiler() {
  const char* const name = std::getenv("CXX");
  return find_in_path(name == nullptr ? "c++" : name);
}

fs::path prefix_of(const fs::path& compiler) { return compiler.parent_path().parent_path(); }

}  // namespace

fs::path find_in_path(const std::string& command) {
  const char* const path = std::getenv("PATH");
  std::istringstream folders(path == nullptr ? "/usr/bin:/bin" : path);
  for (std::string folder; std::getline(folders, folder, ':');)
    if (fs::path file = fs::path(folder) / command; ::access(file.c_str(), X_OK) == 0) return file;
  return {};
}

std::vector<fs::path> toolchain_folders(const fs::path& compiler) {
  const fs::path prefix = prefix_of(compiler);
  if (!prefix.is_absolute() || prefix == "/" || compiler.string().starts_with("/usr/")) return {};
  std::error_code absent;
  if (fs::exists(prefix / "conda-meta", absent)) return {prefix};
  if (!fs::exists(prefix / "lib/gcc", absent) && !fs::exists(prefix / "lib/clang", absent))
    return {compiler};  // just a wrapper that starts the system's compiler
  return {prefix / "bin", prefix / "include", prefix / "lib", prefix / "lib64", prefix / "libexec"};
}

const std::vector<fs::path>& toolchain_folders() {
  static const std::vector<fs::path> folders = toolchain_folders(chosen_compiler());
  return folders;
}

const fs::path& toolchain_prefix() {
  static const fs::path prefix = prefix_of(chosen_compiler());
  return prefix;
}

}  // namespace grader::os
