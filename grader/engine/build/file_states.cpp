// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sha256.hpp>
#include <grader/engine/build/file_states.hpp>

#include <fmt/format.h>
#include <sys/stat.h>

#include <ctime>
#include <set>

namespace grader {
namespace fs = std::filesystem;

std::string FileStates::line_of(const fs::path& file) {
  constexpr std::time_t coarsest_tick_s = 2;  // the resolution of FAT's timestamps
  struct stat about {};
  if (::stat(file.c_str(), &about) != 0) return "";
  if (about.st_ctim.tv_sec + coarsest_tick_s >= std::time(nullptr)) are_settled_ = false;
  return fmt::format("{} {} {} {} {}\n", file.native(), about.st_ino, about.st_size,
                     about.st_ctim.tv_sec, about.st_ctim.tv_nsec);
}

const std::string& FileStates::of(const fs::path& path) {
  const auto [known, is_new] = digests_.try_emplace(path.native());
  if (!is_new) return known->second;
  std::set<std::string> lines;
  std::error_code error;
  fs::recursive_directory_iterator at(path, error);
  if (error) lines.insert(line_of(path));
  for (; !error && at != fs::recursive_directory_iterator(); at.increment(error)) {
    std::error_code gone;
    if (!at->is_directory(gone))
      lines.insert(line_of(at->path()));
    else if (at->path().filename() == "tests")
      at.disable_recursion_pending();
  }
  Sha256 hash;
  for (const std::string& line : lines) hash.add(line);
  return known->second = hash.hex();
}

}  // namespace grader
