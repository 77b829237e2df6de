// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A copy of the course in which a made-up learner works, so that a bench can edit files and run
// the grader without touching the real learner's files, builds or progress.
//
// Interface:
//   LearnerCopy copy(course)   makes a copy under build/waits, with starter files and nothing built
//   copy.solve(task)           replaces the task's files with the solution, unless that was done
//   copy.edit(task)            writes the solution plus a unique line, which forces a recompilation
//
// Invariants: the real learner's labs/NN/src is never read, and the copy holds no symbolic link.
// The destructor deletes the copy. The constructor deletes any copy that an interrupted bench left.
// Thread rule: one thread uses the object. If a second process creates a LearnerCopy, its
// constructor waits until the first process has deleted its copy.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/os/file_lock.hpp>

#include <cstdint>
#include <filesystem>
#include <set>
#include <string>

namespace grader {

class LearnerCopy {
 public:
  explicit LearnerCopy(const Course& course);
  ~LearnerCopy();
  LearnerCopy(const LearnerCopy&) = delete;
  LearnerCopy& operator=(const LearnerCopy&) = delete;

  const std::filesystem::path& root() const { return root_; }

  // REQUIRES for solve() and edit(): the course has the solutions of the task's lab.
  void solve(const Task& task);
  void edit(const Task& task);

 private:
  void write_solution(const Task& task, const std::string& addition);

  const Course& course_;
  const std::filesystem::path root_;
  const FileLock lock_;
  std::set<std::string> solved_;
  std::int64_t last_edit_;
};

}  // namespace grader
