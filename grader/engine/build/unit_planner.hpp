// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Divides a test program into units so that an edit recompiles as little as possible
// (docs/decisions/0040-the-grader-compiles-test-programs.md).
//
// Interface:
//   UnitPlanner planner(course, lab, task, code, options, files)
//   planner.given_for(flavour, tests)       the given sources that these test files need
//   planner.plan(flavour, tests, joining)   the units of a program of these test files
//
// The code that the course provides is called given code. A given .cpp file implements the header
// in its first #include. That .cpp file is needed if a test or another needed .cpp file includes
// this header, directly or indirectly.
//
// Several files are joined into one unit. Files that include the task's files are kept apart from
// files that do not, so an edit does not recompile the latter. Two files that include different
// files of the task, and none in common, are also kept apart. `task` is null when the reference is
// built for a whole lab. No file counts as edited then, and CMake's libraries of the given code are
// used if they exist.
//
// Invariant: a test file has the same prelude whether it is compiled alone or joined, locally or in
// judge mode. The prelude is derived from public files only.
// Thread rule: one thread.
#pragma once

#include <grader/engine/build/test_programs.hpp>
#include <grader/engine/build/unit.hpp>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace grader {

// Files whose joined unit failed to compile. The next plan puts them into smaller units.
struct Joining {
  std::set<const SourceFile*> by_folder;  // joined only with files of the same folder
  std::set<const SourceFile*> alone;
  // These files failed even when compiled alone. Programs that do not need them leave them out.
  std::set<const SourceFile*> broken;
  bool has_extras = true;  // also given sources that only the task's other tests need
};

class UnitPlanner {
 public:
  UnitPlanner(const Course& course, const Lab& lab, const Task* task, Code code,
              const TestBuild& options, SourceFiles& files);

  SourceList given_for(Flavour flavour, const SourceList& tests, const SourceList& also = {});
  std::vector<Unit> plan(Flavour flavour, const SourceList& tests, const Joining& joining);
  Unit unit_of(UnitKind kind, Flavour flavour, SourceList files);
  // A unit, with its prelude, for checking a header of the task. Returns nullopt if one of `units`
  // already includes the header.
  std::optional<Unit> unit_of_unused(Flavour flavour, const std::filesystem::path& header,
                                     const std::vector<Unit>& units);
  // Call after a source file that the learner added has failed to compile. Returns true if the next
  // plan will try it again without the overlay (overlay.hpp), that is, with the learner's own
  // headers for all tasks.
  bool retry_without_overlay(Flavour flavour, const Unit& unit);
  SourceList files_in(const std::filesystem::path& folder);  // its .cpp files
  Toolchain& toolchain(Flavour flavour, bool has_overlay = true);

 private:
  SourceList shared_given_for(Flavour flavour, const SourceList& tests);
  void find_given();
  void find_edited();
  std::vector<std::string> data_files(Tree tree) const;
  Toolchain& counting_toolchain(Flavour flavour);
  Unit plugin_unit(Flavour flavour, const SourceFile& file);
  bool sees_task(Flavour flavour, const SourceFile& file);
  const Prelude& base_prelude(Flavour flavour);
  const Prelude& task_prelude(Flavour flavour);
  void add_unedited_headers(Flavour flavour, const SourceFile& file,
                            std::set<const SourceFile*>& seen, std::vector<std::string>& headers);
  std::vector<SourceList> join(UnitKind kind, Flavour flavour, const SourceList& files,
                               const Joining& joining);

  const Course& course_;
  const Lab& lab_;
  const Task* task_;
  Code code_;
  const TestBuild& options_;
  SourceFiles& files_;
  SourceList given_;
  // The .cpp files directly in the lab's tests/ folder. They are linked into every test program,
  // except those of the flavour `compile`.
  SourceList subjects_;
  SourceList added_;
  std::set<const SourceFile*> without_overlay_;
  std::set<std::string> edited_;  // the task's files, and those that the learner has added
  std::map<std::pair<Flavour, bool>, Toolchain> toolchains_;
  std::map<Flavour, Toolchain> counting_toolchains_;
  std::optional<Toolchain> plugin_toolchain_;
  Prelude plugin_prelude_;
  std::map<Flavour, Prelude> base_preludes_;
  std::map<Flavour, Prelude> task_preludes_;
  std::map<const SourceFile*, bool> sees_task_;
};

// The folder that holds a task's public or hidden tests of one flavour.
std::filesystem::path test_folder(const Course& course, const Task& task, bool is_hidden,
                                  Flavour flavour);

}  // namespace grader
