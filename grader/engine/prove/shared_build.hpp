// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Compiles many mutants of a task together, as one schema (schema.hpp), instead of one build each.
//
// Interface:
//   shared_source(course, mutants)       the schema's files, and the numbers of the mutants in them
//   SharedBuild build(course, mutants, needed, jobs)
//   build.holds(mutant)                  is this mutant part of the shared build?
//   build.run(mutant, sanitize, tests)   the tests' results, or nullopt if this mode has no schema
//   build.troubles()                     for each mode without a schema, the reason
//   build.solution_failures()            the tests that the solution itself fails
//
// Invariants: the build for a sanitizer mode is made on first use. It is used only if all its tests
// pass with no mutant selected, which also shows that the solution passes them. If the solution
// itself fails a test, run() throws a CourseError. Tests that expect a compile error cannot use the
// shared build. With too few mutants, there is no shared build.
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
