// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Detects whether given files have changed, without reading them. If a file has the same inode,
// size and ctime as before, its text is taken to be the same too.
//
// Interface:
//   states.of(path)        a digest of a file, or of all files below a folder. Subfolders named
//                          `tests` are left out, because no lab's program is built from them
//   states.are_settled()   false if any file so far was changed just before it was examined. A
//                          second change within the same clock tick would then go unnoticed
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
