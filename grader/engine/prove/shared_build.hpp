// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// One build for the mutants of a task that fit a schema (schema.hpp).
//
// Interface:
//   shared_source(course, mutants)       the files of such a build, and the mutants that they hold
//   SharedBuild build(course, mutants, needed, jobs)
//   build.holds(mutant)
//   build.run(mutant, sanitize, tests)   their results, or nothing if this mode has no schema
//   build.troubles()                     why a mode has none
//   build.solution_failures()            the tests that the solution itself fails
//
// Invariants: a mode is built when it is first asked for. It is used only if all of its tests pass
// while no mutant is selected, which also proves the solution. If the solution fails, run() throws
// a CourseError. Tests of what compiles cannot run on a schema, and too few mutants get no build.
// Thread rule: run() from any thread; the last two after the last run.
#pragma once

#include <grader/engine/prove/variant_run.hpp>

#include <map>
#include <mutex>
#include <optional>

namespace grader {

using TestsByMode = std::map<Sanitize, std::vector<const Test*>>;

// Fewer are built as quickly one by one.
constexpr std::size_t shared_mutants_min = 3;

struct SharedSource {
  std::map<std::filesystem::path, std::string> texts;  // by the path below src/
  std::map<std::string, int> numbers;                  // by the mutant's id
};

// `mutants` are of one task. Empty if too few of them fit.
SharedSource shared_source(const Course& course, const std::vector<Mutant>& mutants);

class SharedBuild {
 public:
  // `mutants` are of one task. `needed`: all tests that run() will be asked for.
  SharedBuild(const Course& course, const std::vector<Mutant>& mutants, const TestsByMode& needed,
              int jobs);
  SharedBuild(const SharedBuild&) = delete;
  SharedBuild& operator=(const SharedBuild&) = delete;
  ~SharedBuild();

  bool holds(const Mutant& mutant) const { return numbers_.contains(mutant.id); }
  std::optional<std::vector<TestResult>> run(const Mutant& mutant, Sanitize sanitize,
                                             const std::vector<const Test*>& tests);
  std::vector<std::string> troubles() const;
  std::vector<std::string> solution_failures() const;

 private:
  struct Mode {
    std::vector<const Test*> tests;
    std::once_flag once;
    BuildResult built;
    std::string trouble;
    std::vector<std::string> solution_failures;
  };

  void build(Sanitize sanitize, Mode& mode) const;
  std::vector<std::string> failures_without_schema(Sanitize sanitize,
                                                   const std::vector<const Test*>& tests) const;

  const Course& course_;
  std::string task_;
  TestBuild options_;
  std::map<std::string, int> numbers_;  // by the mutant's id
  std::map<Sanitize, Mode> modes_;
};

}  // namespace grader
