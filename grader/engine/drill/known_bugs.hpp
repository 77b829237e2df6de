// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Selects and builds the bugs (mutants) on which a drill runs a learner's tests (decision 0085).
//
// Interface:
//   require_known_bugs(course, task)   throws UsageError if there are no mutants, as in a handout
//   KnownBugs bugs(course, task)       blocks while another drill of the same task is running
//   bugs.all(), bugs.left_out()        the bugs that the drill uses, and how many it cannot use
//   bugs.build_shared(tests, jobs)     programs that hold all bugs. REQUIRES: have_shared_build()
//   bugs.selection_of(bug)             the environment setting that enables one bug in that build
//   bugs.build_alone(bug, tests)       programs that hold this bug and no other
//
// Invariant: the builds are cached in the store of build/plain, so the next drill compiles only the
// units that contain a changed test.
// REQUIRES for build_shared() and build_alone(): these tests have been built with the reference.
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
  // REQUIRES: `task` refers into this `course` object, not into a copy of it.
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
