// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Keeps the results of a class from the other users of a machine.
//
// Interface:
//   FileMask mask(FileMask::owner_only)   sets the process' umask while the object lives
//   make_results_private(folder, what)    closes what earlier releases, or a spreadsheet, have left
//                                         open. A folder that -o names and that also holds other
//                                         files, such as a home folder, keeps its own permissions
//
// Thread rule: the umask belongs to all threads.
#pragma once

#include <sys/stat.h>

#include <filesystem>
#include <string>

namespace grader {

class FileMask {
 public:
  static constexpr mode_t owner_only = S_IRWXG | S_IRWXO;

  explicit FileMask(mode_t mask) : before_(::umask(mask)) {}
  ~FileMask() { ::umask(before_); }
  FileMask(const FileMask&) = delete;
  FileMask& operator=(const FileMask&) = delete;

  [[nodiscard]] mode_t before() const { return before_; }

 private:
  mode_t before_;
};

void make_results_private(const std::filesystem::path& folder, const std::string& what);

}  // namespace grader
