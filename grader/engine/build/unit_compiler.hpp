// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Compiles the units of one build on several worker threads, each unit once, and keeps the results.
//
// Interface:
//   compiler.compile(drafts)     builds the drafts' units, precompiled headers and CMake libraries
//   compiler.object_of(unit)     the result; REQUIRES: the unit is in a draft that was compiled
//   compiler.failed_libraries()  null unless CMake's build has failed
//   compiler.run_jobs(jobs)      runs other jobs, such as links, on the workers, and counts them in
//                                the same progress display
//
// Thread rule: one thread, which starts the workers.
#pragma once

#include <grader/engine/build/drafts.hpp>
#include <grader/engine/build/header_errors.hpp>

#include <functional>
#include <list>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace grader {

using BuildJob = std::function<void()>;

class UnitCompiler {
 public:
  // `folder` is null when a variant (a mutant or an alternate solution) is built. CMake is not run
  // then, because its libraries have been built before.
  UnitCompiler(const Course& course, const TestBuild& options, const Progress& progress,
               const BuildFolder* folder, const ObjectStore& store);

  void compile(const std::list<Draft>& drafts);
  const Artifact& object_of(const Unit& unit) const { return objects_.at(unit.key); }
  const Built* failed_libraries() const;
  const std::set<std::string>& built_targets() const { return built_targets_; }
  void run_jobs(const std::vector<BuildJob>& jobs);

 private:
  void add_precompiling(const std::vector<const Unit*>& units, std::vector<BuildJob>& jobs) const;
  Artifact compile_one(const Unit& unit);

  const TestBuild& options_;
  const Progress& progress_;
  const BuildFolder* folder_;
  const ObjectStore& store_;
  HeaderErrors header_errors_;
  std::map<std::string, Artifact> objects_;  // by the unit's key
  std::optional<Built> libraries_;
  std::set<std::string> built_targets_;
  std::mutex progress_mutex_;
  int jobs_done_ = 0;
  int jobs_known_ = 0;
};

}  // namespace grader
