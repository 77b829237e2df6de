// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a run is asked to do. Every room that builds, runs or reports shares these types.
//
// Interface:
//   Tree, Base, Sanitize   whose code is judged, on whose earlier tasks, in which build mode
//   Request                the tests, and how they are to be run
//   Progress               the callback by which a room says how far it is
//
// Invariant: the tests of a Request point into a Course, which outlives it.
// Thread rule: plain values.
#pragma once

#include <grader/course/manifest.hpp>

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace grader {

enum class Tree { labs, solutions };
enum class Base { automatic, labs, solutions };
enum class Sanitize { none, asan, tsan };

std::string_view to_string(Tree tree);             // "labs"
std::string_view to_string(Sanitize sanitize);     // "none"
std::string_view build_folder(Sanitize sanitize);  // "plain", "asan", "tsan" under build/

struct Request {
  std::vector<const Test*> tests;
  Tree tree = Tree::labs;
  Base base = Base::automatic;
  Sanitize sanitize = Sanitize::none;
  std::uint64_t seed = 1;
  int seeds = 0;      // 0: each test's own: many of a campaign, one of any other
  int jobs = 0;       // 0: as many as there are processors
  int timeout_s = 0;  // 0: each test's own
  bool keep_capsules = true;
  bool wants_trace = false;         // green simulated runs are told too
  bool wants_event_log = false;     // all events of simulated runs as text, in place of an excerpt
  bool wants_shrinking = true;      // failing simulated runs are made smaller, which takes seconds
  std::string choices;              // of an explored execution that is to be followed first
  bool wants_variables = false;     // a debugger will run the program
  bool checks_library = false;      // the task's code gets the standard library's assertions
  bool is_being_edited = true;      // if it is one task: what no edit of it changes is precompiled
  bool is_preview = false;          // of one test: its build cuts corners, and nothing is kept
  bool tells_errors = false;        // of the compiler, by Progress, as soon as the first is known
  bool is_untrusted = false;        // judge mode: REQUIRES a pristine copy of the course
  std::string refusal;              // judge mode: why the submission was not taken in
  std::set<std::string> own_tasks;  // with base solutions: these tasks' files are the learner's
  std::vector<std::filesystem::path> saved;  // of a preview: the files that have changed
  // Of a build in idle time: when the last preview began. What the plain mode has used since stays.
  std::filesystem::file_time_type kept_since = std::filesystem::file_time_type::max();
};

// Told what is going on, from one thread: a stage ("configure", "build", "run"), how far, of how
// many, and what. The stage "error" has a compiler's first error in the learner's files.
using Progress =
    std::function<void(std::string_view stage, int done, int total, std::string_view what)>;

}  // namespace grader
