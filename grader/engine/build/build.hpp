// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The build folder of one mode, and what CMake builds in it: libraries, apps and benches. The
// grader compiles test programs itself (test_programs.hpp).
//
// Interface:
//   build(root, sanitize, targets)    configures if need be, builds; says for each target how it
//                                     went
//   in_build_folder(root, .., work)   configures if need be, and does the work under the lock
//   trouble_of_build(root, output)    a sentence, if the machine and not the code made a build fail
//
// Invariants: a target that fails costs only itself. Nothing is configured anew to choose a tree. A
// program is made of the files that are there, whatever their times say (build_inputs.hpp).
// Thread rule: one build at a time in a build folder; a lock file keeps two graders apart.
#pragma once

#include <grader/course/request.hpp>
#include <grader/engine/build/compile_command.hpp>
#include <grader/engine/os/os.hpp>

#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace grader {

// Which code a program is built from.
enum class Code { solutions_on_solutions, labs_on_labs, labs_on_auto };
std::string_view to_string(Code code);

struct Built {
  bool is_ok = false;
  std::filesystem::path program;
  std::string output;   // the compiler's, when it failed
  std::string trouble;  // a sentence, when it failed for the machine's sake and not for the code's
  // Of a test's program:
  CompileCommand command = {};                    // by which the test's file was compiled
  std::vector<std::string> judged_objects = {};  // tests, and given code that sees the task's files
  std::vector<std::string> other_objects = {};
  std::vector<std::string> testkit_libraries = {};
};

struct BuildResult {
  bool is_configured = true;
  std::string output;   // of the configuration, when that failed
  std::string trouble;  // a sentence about it
  std::map<std::string, Built> programs;
};

std::filesystem::path build_folder(const std::filesystem::path& root, Sanitize sanitize);

// `mode` is a folder under build/ and a PATINA_MODE (grader/cmake/modes.cmake). `sandbox`: where
// the build system runs, if the code is nobody's that we trust (os/bubblewrap.hpp).
using Sandbox = std::vector<std::string>;
BuildResult build_in(const std::filesystem::path& root, std::string_view mode,
                     const std::vector<std::string>& targets, int jobs, const Progress& progress,
                     const Sandbox& sandbox = {});
BuildResult build(const std::filesystem::path& root, Sanitize sanitize,
                  const std::vector<std::string>& targets, int jobs, const Progress& progress,
                  const Sandbox& sandbox = {});

// A folder that is configured and locked.
struct BuildFolder {
  std::filesystem::path root;
  std::filesystem::path path;
  Sandbox sandbox;
  bool is_current = false;  // CMake has nothing to do for this work, and must not be started

  Built build_together(const std::vector<std::string>& targets, int jobs,
                       const Progress& progress = {}) const;
};

// `is_current` is asked under the lock. After a yes, the files of the course are not looked at.
BuildResult in_build_folder(const std::filesystem::path& root, std::string_view mode,
                            const Sandbox& sandbox, const Progress& progress,
                            const std::function<BuildResult(const BuildFolder&)>& work,
                            const std::function<bool()>& is_current = {});

std::string trouble_of_build(const std::filesystem::path& root, const std::string& output,
                             const Sandbox& sandbox);

}  // namespace grader
