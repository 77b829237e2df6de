// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Says whether given files are the same as before, without reading them: where a file's inode, size
// and time of change are the same, its text is too.
//
// Interface:
//   states.of(path)            a digest of a file, or of all files below a folder. It leaves out
//                              subfolders named `tests`, which no lab's program is made of
//   states.are_settled()       was every file so far changed long enough before it was looked at? A
//                              second change within one tick of the clock leaves no trace
//
// Each path is looked at once, so an object serves one run of the grader and no more.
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
