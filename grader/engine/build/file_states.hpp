// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Detects whether the files that the course provides have changed, without reading them. If a file
// has the same inode, size and ctime as before, its text is taken to be the same too.
//
// Interface:
//   states.of(path)        a digest of a file, or of all files below a folder. Subfolders named
//                          `tests` are left out, because no lab's program is built from them
//   states.are_settled()   false if a file that of() has examined was changed in the last two
//                          seconds. Timestamps are coarse, so that file could change again and
//                          still have the same ctime
//
// Each path is examined once and then cached, so use an object for only one run of the grader.
// Thread rule: one thread.
#pragma once

#include <filesystem>
#include <map>
#include <string>

namespace grader {

class FileStates {
 public:
  const std::string& of(const std::filesystem::path& path);
  bool are_settled() const { return are_settled_; }

 private:
  std::string line_of(const std::filesystem::path& file);

  std::map<std::string, std::string> digests_;
  bool are_settled_ = true;
};

}  // namespace grader
