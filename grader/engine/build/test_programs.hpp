// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Builds the test programs, and only those that contain the requested tests. This is step 3 of
// judging.
//
// Interface: build_tests(course, tests, options, progress) maps the id of each test to the program
// that contains it, or to the reason why that program could not be built. With
// `takes_cheapest` it may leave tests out, but never all; the caller then asks for those again.
//
// Invariants: a test's build result does not depend on which other tests are built with it. If a
// joined unit (several files compiled as one) fails, its files are compiled one by one, and those
// results count. For a learner's code, public and hidden tests share neither a unit nor a program.
// Thread rule: a lock file keeps two graders from building in the same folder at once. Variants
// (mutants and alternate solutions) may be built concurrently without the lock. Building a variant
// REQUIRES that CMake's libraries for the same tests have already been built (variant.hpp).
#pragma once

#include <grader/engine/build/build.hpp>
#include <grader/engine/build/file_states.hpp>

#include <filesystem>
#include <vector>

namespace grader {

// What a preview compiles in place of the real files (short_cuts.hpp).
struct ShortCuts {
  // The ids of the first previewed test, and of those after it. If their files are affected by
  // edits, the files' other TEST_CASEs are left out.
  std::string test;
  std::vector<std::string> further_tests;
  std::filesystem::path declarations;  // a folder of headers that replace those in the task's src/
  std::vector<std::filesystem::path> definitions;  // one source file for each of those headers
};

struct TestBuild {
  Sanitize sanitize = Sanitize::none;
  int jobs = 1;
  Sandbox sandbox;                // every tool runs in it if the code is untrusted
  std::filesystem::path variant;  // a folder of files that replace those in the solution's src/
  bool is_repeated = false;       // more edits will follow, so precompile the unaffected headers
  bool wants_variables = false;   // debug info for variables too, not just functions and lines
  bool checks_library = false;    // the task's code gets the standard library's assertions
  bool tells_errors = false;      // report the first error early, as the stage "error" of Progress
  bool is_preview = false;        // stop at the first compiler error; don't update links in bin/
  bool takes_cheapest = false;    // leave out the tests that need much more code to be compiled
  ShortCuts short_cuts;
  // Headers that get a syntax check even if no program includes them.
  std::vector<std::filesystem::path> checked_headers;
  // If set, CMake is not run as long as these file states show that its libraries are up to date
  // (built_libraries.hpp). Null in judge mode.
  FileStates* given_files = nullptr;
  // The time at which these options were created. Cache entries that were used after this time are
  // not evicted, even if the same options are used for a second build.
  std::filesystem::file_time_type began = std::filesystem::file_time_type::clock::now();
  // Precompiled headers and objects used since this time are not evicted (Request::kept_since).
  std::filesystem::file_time_type kept_since = std::filesystem::file_time_type::max();
};

struct WantedTest {
  const Test* test = nullptr;
  Code code = Code::labs_on_labs;
};

// For example "patina_01_labs_on_labs_1a_public_plain".
std::string program_name(const Lab& lab, const Test& test, Code code);

BuildResult build_tests(const Course& course, const std::vector<WantedTest>& tests,
                        const TestBuild& options, const Progress& progress);

}  // namespace grader
