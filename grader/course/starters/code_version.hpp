// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The version of a learner's code that a task's verdicts are about. It covers
//
//   - the task's files,
//   - the .cpp files that the learner has added, because they are linked into every test program,
//   - the files of the tasks that it uses, and all files in src/ that any of these include.
//
// The files of another task are left out if the course has their reference, because the reference
// stands in for them when they are broken. It does not do so for a task that uses no other, or for
// the files of `also_tests`.
//
// Interface:
//   code_paths(course, task)     these files, relative to the root. The list also has the places
//                                where a new file would change the code
//   code_version(course, task)   a digest of what is at these paths, and then the paths, as lines
//   CodeVersions now(root)
//   now.of(paths)                the same for a stored list of paths. It needs no course
//   paths_in(version)            the paths of a version
//
// Thread rule: reads only. A CodeVersions reads each file once, so it serves one thread, briefly.
#pragma once

#include <grader/course/manifest.hpp>

#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace grader {

// A path that ends in a slash stands for the names of the .cpp files below that folder.
using CodePaths = std::set<std::string>;

CodePaths code_paths(const Course& course, const Task& task);
std::string code_version(const Course& course, const Task& task);
CodePaths paths_in(const std::string& version);

class CodeVersions {
 public:
  explicit CodeVersions(std::filesystem::path root) : root_(std::move(root)) {}

  std::string of(const CodePaths& paths);

 private:
  std::filesystem::path root_;
  std::map<std::string, std::string> digests_;  // by path
};

}  // namespace grader
