// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The parameters of a test run. All modules that build, run or report share these types.
//
// Interface:
//   Tree      whose code is judged: the learner's (labs) or the reference (solutions)
//   Base      whose code is used for the earlier tasks that the judged task depends on
//   Sanitize  which sanitizer the build uses
//   Request   the tests, and how to run them
//   Progress  the callback through which a module reports its progress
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
  int seeds = 0;      // 0: the default (many seeds for a simulation campaign, otherwise one)
  int jobs = 0;       // 0: as many as there are processors
  int timeout_s = 0;  // 0: use each test's own time limit
  bool keep_capsules = true;
  bool wants_trace = false;         // also trace simulated runs that pass
  bool wants_event_log = false;     // list all events of a simulated run, not just an excerpt
  bool wants_shrinking = true;      // minimise failing simulated runs, which takes seconds
  std::string choices;              // a schedule that the explorer must try first
  bool wants_variables = false;     // a debugger will run the program
  bool checks_library = false;      // the task's code gets the standard library's assertions
  bool is_being_edited = true;      // in a run of one task, precompile the unedited headers
  bool is_preview = false;          // a quick build, and a run up to the first failure
  bool stops_early = false;         // after a failure, leave out the tests that are not built yet
  bool tells_errors = false;        // send the first compiler error to Progress at once
  bool is_untrusted = false;        // judge mode: REQUIRES a pristine copy of the course
  std::string refusal;              // judge mode: why the submission was rejected
  std::set<std::string> own_tasks;  // tasks that use the learner's code despite Base::solutions
  std::vector<std::filesystem::path> saved;  // for a preview: the files that have changed
  // Entries of the build cache in build/plain that were used since this time are never evicted.
  // While ./grade watch is idle, it builds with this set to the start of the last preview, so that
  // those builds do not evict the files that the next preview needs.
  std::filesystem::file_time_type kept_since = std::filesystem::file_time_type::max();
  // If set, it is told the wall-clock time of each test that hangs, as soon as that test is judged.
  std::function<void(std::int64_t duration_ms)> on_hang = {};
};

// Receives progress reports, all from one thread: the stage ("wait", "build", "run", ...), the
// number of items done, their total, and the current item. For the stage "error", `what` is the
// compiler's first error in the learner's files.
using Progress =
    std::function<void(std::string_view stage, int done, int total, std::string_view what)>;

}  // namespace grader
