// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// One build for the mutants of a task that fit a schema (schema.hpp).
//
// Interface:
//   shared_source(course, mutants)       the schema's files, and the numbers of the mutants in them
//   SharedBuild build(course, mutants, needed, jobs)
//   build.holds(mutant)
//   build.run(mutant, sanitize, tests)   the tests' results, or nullopt if this mode has no schema
//   build.troubles()                     for each mode without a schema, the reason
//   build.solution_failures()            the tests that the solution itself fails
//
// Invariants: a sanitizer mode is built on first use. Its schema is used only if all its tests pass
// with no mutant selected, which also proves the solution. If the solution fails, run() throws a
// CourseError. Compile tests cannot run on a schema. With too few mutants, there is no shared
// build.
// Thread rule: run() from any thread; troubles() and solution_failures() after the last run().
#pragma once

#include <grader/engine/prove/variant_run.hpp>

#include <map>
#include <mutex>
#include <optional>

namespace grader {

using TestsByMode = std::map<Sanitize, std::vector<const Test*>>;

// With fewer mutants than this, building them one by one is just as fast.
constexpr std::size_t shared_mutants_min = 3;

struct SharedSource {
  std::map<std::filesystem::path, std::string> texts;  // by the path below src/
  std::map<std::string, int> numbers;                  // by the mutant's id
};

// All `mutants` belong to one task. The result is empty if too few of them fit a schema.
SharedSource shared_source(const Course& course, const std::vector<Mutant>& mutants);

class SharedBuild {
 public:
  // All `mutants` belong to one task. `needed` lists all tests that will be passed to run().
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
