// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Which programs the wanted tests go into, and which units these have.
//
// Interface:
//   drafter.draft(tests)      a draft for each task, visibility and flavour. The reference of
//                             several tasks is not being edited: it has one a lab and flavour
//   drafter.plan(draft)       fills in its units
//   drafter.join_less(unit)   after this unit has failed: later plans split it
//   drafter.file_of(test)     null if no source holds the test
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

// A program on its way. It loses the files that do not compile.
struct Draft {
  UnitPlanner* planner = nullptr;
  Flavour flavour = Flavour::plain;
  std::string name;
  bool is_learners = false;
  bool has_several_files = false;  // in its task's folder, whether they were asked for or not
  SourceList files;
  SourceList helpers;  // of the same folder, without tests of their own
  std::vector<Unit> units;
  Artifact program;
};

bool is_listed(const SourceList& files, const SourceFile* file);

class Drafter {
 public:
  Drafter(const Course& course, const TestBuild& options, const ObjectStore& store)
      : course_(course), options_(options), store_(store) {}

  std::list<Draft> draft(const std::vector<WantedTest>& tests);
  void plan(Draft& draft);
  void join_less(const Unit& unit);
  const SourceFile* file_of(const Test& test) { return file_of_[test.id]; }
  bool is_wanted(const SourceFile* file) const { return wanted_.contains(file); }

 private:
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
  std::set<const SourceFile*> wanted_;  // a draft may have more, if these were built already
  Joining joining_;
};

}  // namespace grader
