// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/drill/drill.hpp>

#include <grader/course/machine_error.hpp>
#include <grader/engine/os/workers.hpp>

#include <algorithm>
#include <deque>
#include <mutex>

namespace grader {
namespace {

using DrilledTests = std::vector<const Test*>;

// The timeout of a test when it runs against a bug. A bug may make the test loop forever, so the
// limit is a few times the test's duration on the reference. Explorer and simulation tests get
// more, because a bug may enlarge their search without making them fail.
int limit_on_bugs_s(const Test& test, std::int64_t reference_ms) {
  const bool is_search = test.flavour == Flavour::explore || test.flavour == Flavour::sim;
  return (is_search ? 10 : 2) + static_cast<int>(3 * reference_ms / 1000);
}

// Throws if the machine caused a build to fail. That is neither a faulty test nor a caught bug.
void require_sound_machine(const BuildResult& built) {
  if (!built.is_configured) throw MachineError(built.trouble);
  for (const auto& [id, program] : built.programs)
    if (!program.trouble.empty()) throw MachineError(program.trouble);
}

class DrillRun {
 public:
  DrillRun(const Course& course, const KnownBugs& bugs, int jobs, const Progress& progress)
      : course_(course), bugs_(bugs), jobs_(jobs), progress_(progress) {}

  DrillResult run(const DrilledTests& tests) {
    const DrilledTests passed = try_on_reference(tests);
    if (bugs_.have_shared_build())
      try_on_shared_build(passed);
    else
      unshared_tests_ = passed;
    result_.tests_counted = shared_tests_.size() + unshared_tests_.size();
    if (result_.tests_counted > 0) try_bugs();
    return result_;
  }

 private:
  void for_each_index(const char* stage, std::size_t count,
                      const std::function<void(std::size_t)>& job) const {
    std::mutex mutex;
    int done = 0;
    progress_(stage, 0, static_cast<int>(count), "");
    os::run_on_workers(jobs_, count, [&](std::size_t i) {
      job(i);
      const std::lock_guard lock(mutex);
      progress_(stage, ++done, static_cast<int>(count), "");
    });
  }

  [[nodiscard]] TestResult run_test(const BuildResult& built, const Test* test,
                                    const std::vector<std::string>& environment = {}) const {
    TestResult result = run_built(course_, Sanitize::none, built, {test}, environment).front();
    if (result.verdict == Verdict::grader_error) throw MachineError(result.message);
    return result;
  }

  [[nodiscard]] std::vector<TestResult> run_tests(const BuildResult& built,
                                                  const DrilledTests& tests) const {
    require_sound_machine(built);
    std::vector<TestResult> results(tests.size());
    for_each_index("run", tests.size(),
                   [&](std::size_t i) { results[i] = run_test(built, tests[i]); });
    return results;
  }

  // Returns the tests that pass on the reference, quickest first. Each returned test has the
  // timeout that applies when it runs against a bug (see limit_on_bugs_s).
  DrilledTests try_on_reference(const DrilledTests& tests) {
    FileStates given_files;
    TestBuild options;
    options.jobs = jobs_;
    options.given_files = &given_files;
    std::vector<WantedTest> wanted;
    for (const Test* test : tests) wanted.push_back({test, Code::solutions_on_solutions});
    const BuildResult built = build_tests(course_, wanted, options, progress_);
    const std::vector<TestResult> results = run_tests(built, tests);
    std::multimap<std::int64_t, const Test*> by_duration;
    std::set<std::string> broken_files;
    for (std::size_t i = 0; i < tests.size(); ++i) {
      const Test& test = *tests[i];
      if (results[i].verdict == Verdict::pass) {
        Test& limited = limited_tests_.emplace_back(test);
        limited.timeout_s = limit_on_bugs_s(test, results[i].duration_ms);
        by_duration.emplace(results[i].duration_ms, &limited);
      } else if (results[i].verdict != Verdict::build) {
        result_.rejections.push_back(rejection_of_run(course_, test, results[i]));
      } else if (broken_files.insert(test.own.file).second) {
        result_.rejections.push_back(
            rejection_of_build(course_, test, built.programs.at(test.id).output));
      }
    }
    DrilledTests passed;
    for (const auto& [duration_ms, test] : by_duration) passed.push_back(test);
    return passed;
  }

  // Runs the tests in the shared build with all bugs switched off. A test may fail to compile
  // there: a C++ template then contains the code of all its bugs, and one bug's code may not
  // compile with a type that the test uses. Such a test is later built separately for each bug.
  void try_on_shared_build(const DrilledTests& tests) {
    progress_("drill-build", 0, 0, "");
    shared_ = bugs_.build_shared(tests, jobs_);
    const std::vector<TestResult> results = run_tests(shared_, tests);
    for (std::size_t i = 0; i < tests.size(); ++i) {
      if (results[i].verdict == Verdict::pass) {
        shared_tests_.push_back(tests[i]);
      } else if (results[i].verdict == Verdict::build) {
        unshared_tests_.push_back(tests[i]);
        result_.unshared_files.insert(tests[i]->own.file);
      } else {
        result_.rejections.push_back(rejection_of_second_run(course_, *tests[i], results[i]));
      }
    }
  }

  [[nodiscard]] bool has_failure(const BuildResult& built, const DrilledTests& tests,
                                 const std::vector<std::string>& environment) const {
    require_sound_machine(built);
    return std::ranges::any_of(tests, [&](const Test* test) {
      return run_test(built, test, environment).verdict != Verdict::pass;
    });
  }

  [[nodiscard]] bool is_caught(const Mutant& bug) const {
    if (!shared_tests_.empty() && has_failure(shared_, shared_tests_, {bugs_.selection_of(bug)}))
      return true;
    return !unshared_tests_.empty() &&
           has_failure(bugs_.build_alone(bug, unshared_tests_), unshared_tests_, {});
  }

  void try_bugs() {
    const std::vector<Mutant>& bugs = bugs_.all();
    std::deque<bool> caught(bugs.size());  // vector<bool> packs bits, so threads would race
    for_each_index("drill", bugs.size(), [&](std::size_t i) { caught[i] = is_caught(bugs[i]); });
    for (std::size_t i = 0; i < bugs.size(); ++i)
      if (!caught[i]) result_.survivors.push_back(bugs[i]);
  }

  const Course& course_;
  const KnownBugs& bugs_;
  int jobs_;
  const Progress& progress_;
  std::deque<Test> limited_tests_;  // owns the tests that the next two lists point to
  DrilledTests shared_tests_;
  DrilledTests unshared_tests_;
  BuildResult shared_;
  DrillResult result_;
};

}  // namespace

DrillResult drill(const Course& course, const KnownBugs& bugs,
                  const std::vector<const Test*>& tests, int jobs, const Progress& progress) {
  return DrillRun(course, bugs, jobs > 0 ? jobs : os::processor_count(), progress).run(tests);
}

}  // namespace grader
