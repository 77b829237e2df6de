// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Step 3, build: the programs that hold the tests that were asked for, and no others.
//
// Interface: build_tests(course, programs, options, progress) builds the programs' tests, and says
// for each test, by its id, in which program it is or why there is none.
//
// Invariants: a test gets the same answer whichever other tests are built with it. A joined unit
// that fails is built again file by file, and those results count. For a learner's code, public and
// hidden tests share neither a unit nor a program.
// Thread rule: a lock file keeps two graders apart. Variants may be built at once, without the
// lock; REQUIRES for them: the libraries of the same tests have been built (variant.hpp).
#pragma once

#include <grader/engine/build/build.hpp>
#include <grader/engine/build/file_states.hpp>

#include <filesystem>
#include <vector>

namespace grader {

// What a preview compiles in place of the real files (short_cuts.hpp).
struct ShortCuts {
  std::string test;                    // the only TEST_CASE in a file that an edit compiles again
  std::filesystem::path declarations;  // headers that stand in for those of the task's src/
  std::vector<std::filesystem::path> definitions;  // a source for each of them
};

struct TestBuild {
  Sanitize sanitize = Sanitize::none;
  int jobs = 1;
  Sandbox sandbox;                // of every tool, if the code is nobody's that we trust
  std::filesystem::path variant;  // files that stand in for those of the solution's src/
  bool is_repeated = false;       // more edits will follow: precompile what they leave alone
  bool wants_variables = false;   // for a debugger; otherwise functions and lines are enough
  bool checks_library = false;    // the task's code gets the standard library's assertions
  bool tells_errors = false;      // by the stage "error" of Progress
  bool is_preview = false;        // a compiler stops at its first error, and bin/ stays as it is
  ShortCuts short_cuts;
  std::vector<std::filesystem::path> checked_headers;  // also if no program includes them
  // With it, CMake is not started while its libraries are known to be current. Null in judge mode.
  FileStates* given_files = nullptr;
  // What is used after this stays in the store, also through a second build with these options.
  std::filesystem::file_time_type began = std::filesystem::file_time_type::clock::now();
  std::filesystem::file_time_type kept_since = std::filesystem::file_time_type::max();  // Request's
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
