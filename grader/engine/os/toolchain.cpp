// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/os/os.hpp>
#include <grader/engine/os/toolchain.hpp>

#include <unistd.h>

#include <cstdlib>
#include <set>
#include <sstream>

namespace grader::os {
namespace fs = std::filesystem;
namespace {

fs::path chosen_compiler() {
  const char* const name = std::getenv("CXX");
  return find_in_path(name == nullptr ? "c++" : name);
}

fs::path prefix_of(const fs::path& program) { return program.parent_path().parent_path(); }

bool is_outside_system(const fs::path& program) {
  const fs::path prefix = prefix_of(program);
  return prefix.is_absolute() && prefix != "/" && !program.string().starts_with("/usr/");
}

bool is_conda(const fs::path& prefix) {
  std::error_code absent;
  return fs::exists(prefix / "conda-meta", absent);
}

const fs::path& chosen_gcc() {
  static const fs::path gcc = gcc_behind(chosen_compiler());
  return gcc;
}

}  // namespace

fs::path find_in_path(const std::string& command) {
  const char* const path = std::getenv("PATH");
  std::istringstream folders(path == nullptr ? "/usr/bin:/bin" : path);
  for (std::string folder; std::getline(folders, folder, ':');)
    if (fs::path file = fs::path(folder) / command; ::access(file.c_str(), X_OK) == 0) return file;
  return {};
}

// GCC keeps libgcc in PREFIX/lib/gcc/TARGET/VERSION, and clang names the one that it links.
fs::path gcc_behind(const fs::path& compiler) {
  const Completed asked = run_process({{compiler.string(), "-print-libgcc-file-name"}, {}, {}, {}});
  const std::string file = fs::path(asked.output).lexically_normal();
  const std::size_t end = file.rfind("/lib/gcc/");
  if (asked.status != 0 || end == std::string::npos) return compiler;
  return file.substr(0, end) + "/bin/g++";
}

std::vector<fs::path> compiler_folders(const fs::path& compiler) {
  if (!is_outside_system(compiler)) return {};
  const fs::path prefix = prefix_of(compiler);
  if (is_conda(prefix)) return {prefix};
  std::error_code absent;
  if (!fs::exists(prefix / "lib/gcc", absent) && !fs::exists(prefix / "lib/clang", absent))
    return {compiler};  // just a wrapper that starts another compiler
  return {prefix / "bin", prefix / "include", prefix / "lib", prefix / "lib64", prefix / "libexec"};
}

std::vector<fs::path> cmake_folders(const fs::path& cmake) {
  std::error_code absent;
  const fs::path program = fs::canonical(cmake, absent);
  std::vector<fs::path> folders;
  if (is_outside_system(cmake) && cmake != program) folders.push_back(cmake);
  if (!is_outside_system(program)) return folders;
  const fs::path prefix = prefix_of(program);
  folders.push_back(is_conda(prefix) ? prefix : program);
  for (const auto& entry : fs::directory_iterator(prefix / "share", absent))
    if (!is_conda(prefix) && entry.path().filename().string().starts_with("cmake-"))
      folders.push_back(entry.path());
  return folders;
}

const std::vector<fs::path>& toolchain_folders() {
  static const std::vector<fs::path> folders = [] {
    std::set<fs::path> all;
    for (const auto& some : {compiler_folders(chosen_compiler()), compiler_folders(chosen_gcc()),
                             cmake_folders(find_in_path("cmake"))})
      all.insert(some.begin(), some.end());
    return std::vector(all.begin(), all.end());
  }();
  return folders;
}

fs::path toolchain_prefix() { return prefix_of(chosen_gcc()); }

}  // namespace grader::os
