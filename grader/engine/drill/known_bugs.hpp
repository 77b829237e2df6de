// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The mutants that a drill of one task uses, and their builds (decision 0085).
//
// Interface:
//   require_known_bugs(course, task)   a UsageError where this copy has none, as a handout
//   KnownBugs bugs(course, task)       waits for another drill of the same task
//   bugs.all(), bugs.left_out()
//   bugs.build_shared(tests, jobs)     programs that hold all bugs. REQUIRES: have_shared_build()
//   bugs.selection_of(bug)             the setting of the environment that switches one on there
//   bugs.build_alone(bug, tests)       programs that hold this bug and no other
//
// Invariant: the builds go to the store of build/plain, so the next drill compiles only what
// includes a changed test. REQUIRES for both: the reference's programs of these tests are built.
// Thread rule: different bugs may be built at once.
#pragma once

#include <grader/engine/os/file_lock.hpp>
#include <grader/engine/prove/shared_build.hpp>

#include <filesystem>
#include <string>
#include <vector>

namespace grader {

void require_known_bugs(const Course& course, const Task& task);

// A file under build/ that belongs to the drills of this task.
std::filesystem::path drill_file(const Course& course, const Task& task, const std::string& ending);

class KnownBugs {
 public:
  // REQUIRES: `task` is part of this very `course`, and not of a copy.
  KnownBugs(const Course& course, const Task& task);

  [[nodiscard]] const std::vector<Mutant>& all() const { return bugs_; }
  [[nodiscard]] std::size_t left_out() const { return left_out_; }
  [[nodiscard]] bool have_shared_build() const { return !shared_.numbers.empty(); }

  [[nodiscard]] BuildResult build_shared(const std::vector<const Test*>& tests, int jobs) const;
  [[nodiscard]] std::string selection_of(const Mutant& bug) const;
  [[nodiscard]] BuildResult build_alone(const Mutant& bug,
                                        const std::vector<const Test*>& tests) const;

 private:
  const Course& course_;
  const Task& task_;
  FileLock lock_;
  std::vector<Mutant> bugs_;
  std::size_t left_out_ = 0;
  SharedSource shared_;
};

}  // namespace grader
