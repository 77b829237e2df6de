// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Groups the requested tests into programs, and plans the compilation units of each program.
//
// Interface:
//   drafter.draft(tests)      one draft (a planned program) per task, visibility and flavour. When
//                             several tasks are run on the reference, there is just one draft per
//                             lab and flavour, since no edit will force a rebuild
//   drafter.cheapest(tests)   the public tests that need the least given code to be compiled. All
//                             tests, unless another public test needs much more
//   drafter.plan(draft)       fills in the draft's units
//   drafter.join_less(unit)   records that the unit failed to compile, so that later plans split it
//   drafter.file_of(test)     the test's source file, or null if there is none
//
// Thread rule: one thread.
#pragma once

#include <grader/engine/build/object_store.hpp>
#include <grader/engine/build/unit_planner.hpp>

#include <list>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace grader {

// A test program that is still being built. Files that fail to compile are removed from it.
struct Draft {
  UnitPlanner* planner = nullptr;
  Flavour flavour = Flavour::plain;
  std::string name;
  bool is_learners = false;
  // Does the task's test folder hold more than one source file? Files that were not requested count
  // too.
  bool has_several_files = false;
  bool lacks_extras = false;  // its plan has only the given sources that its includes lead to
  bool needs_extras = false;  // it did not link without the others
  SourceList files;
  SourceList helpers;  // files in the same folder that contain no tests
  std::vector<Unit> units;
  Artifact program;
};

bool is_listed(const SourceList& files, const SourceFile* file);

class Drafter {
 public:
  Drafter(const Course& course, const TestBuild& options, const ObjectStore& store)
      : course_(course), options_(options), store_(store) {}

  std::list<Draft> draft(const std::vector<WantedTest>& tests);
  std::vector<WantedTest> cheapest(const std::vector<WantedTest>& tests);
  void plan(Draft& draft);
  void join_less(const Unit& unit);
  const SourceFile* file_of(const Test& test) { return file_of_[test.id]; }
  bool is_wanted(const SourceFile* file) const { return wanted_.contains(file); }

 private:
  SourceList missing_given(const std::vector<Unit>& units) const;
  std::vector<Unit> lean_units(const Draft& draft, const SourceList& files) const;
  std::map<const SourceFile*, std::size_t> missing_counts(const std::vector<WantedTest>& tests);
  void find_files(const std::vector<WantedTest>& tests);
  UnitPlanner& planner_for(const Lab& lab, const Task* task, Code code);
  void widen_to_what_is_built(Draft& draft, const WantedTest& first);

  const Course& course_;
  const TestBuild& options_;
  const ObjectStore& store_;
  SourceFiles files_;
  std::map<std::pair<std::string, Code>, UnitPlanner> planners_;
  std::map<std::string, const SourceFile*> file_of_;  // by the test's id
  std::set<const SourceFile*> with_tests_;
  // The files of the requested tests. A draft may contain more files if they are already compiled.
  std::set<const SourceFile*> wanted_;
  Joining joining_;
  bool has_postponed_ = false;  // cheapest() has left tests out
  bool is_urgent_ = false;      // a learner waits for these programs, and others can come later
};

}  // namespace grader
