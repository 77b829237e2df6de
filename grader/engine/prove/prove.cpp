// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/os/os.hpp>
#include <grader/engine/os/workers.hpp>
#include <grader/engine/prove/matrix.hpp>
#include <grader/engine/prove/mutant_proof.hpp>
#include <grader/engine/prove/prove.hpp>

#include <algorithm>
#include <chrono>
#include <mutex>
#include <set>

namespace grader {
namespace {

using Clock = std::chrono::steady_clock;

std::int64_t ms_since(Clock::time_point start) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - start).count();
}

// ThreadSanitizer can find something only in a task with real threads.
std::vector<Sanitize> modes_of(const Course& course, const Alternate& alternate,
                               const ProveRequest& request) {
  if (!request.is_full) return {Sanitize::none};
  const std::vector<const Test*> tests = course.tests_of(*course.task(alternate.task));
  if (std::ranges::count(tests, Flavour::threads, &Test::flavour) == 0)
    return {Sanitize::none, Sanitize::asan};
  return {Sanitize::none, Sanitize::asan, Sanitize::tsan};
}

// Which tests the proof leans on, in the order of the course.
TestsByMode tests_needed(const Course& course, const std::vector<Mutant>& mutants,
                         const std::vector<Alternate>& alternates, const ProveRequest& request) {
  std::map<Sanitize, std::set<const Test*>> needed;
  for (const Mutant& mutant : mutants)
    for (const auto& [sanitize, tests] : tests_to_run(course, mutant, request))
      for (const Test* test : tests) needed[sanitize].insert(test);
  for (const Alternate& alternate : alternates)
    for (const Sanitize sanitize : modes_of(course, alternate, request))
      for (const Test* test : tests_for(course, alternate.task, sanitize))
        needed[sanitize].insert(test);
  TestsByMode ordered;
  for (const Test* test : select(course, {}, false))
    for (const auto& [sanitize, tests] : needed)
      if (tests.contains(test)) ordered[sanitize].push_back(test);
  return ordered;
}

// Makes sure that the solution passes the mutants' tests, except where a shared build will.
std::vector<std::string> failures_of_solution(const Course& course, const ProveRequest& request,
                                              const Progress& progress) {
  std::map<std::string, std::size_t> counts;
  for (const Mutant& mutant : request.mutants) ++counts[mutant.task];
  std::vector<std::string> failures;
  for (auto& [sanitize, tests] : tests_needed(course, request.mutants, {}, request)) {
    std::erase_if(tests, [&](const Test* test) {
      return test->flavour != Flavour::compile && counts[test->task] >= shared_mutants_min;
    });
    if (tests.empty()) continue;
    Request question;
    question.tree = Tree::solutions;
    question.sanitize = sanitize;
    question.jobs = request.jobs;
    question.tests = tests;
    const RunResult run = judge(course, question, progress);
    for (const LabResult& lab : run.labs)
      for (const TaskResult& task : lab.tasks)
        for (const TestResult& test : task.tests)
          if (test.verdict != Verdict::pass) failures.push_back(failure_words(test, sanitize));
  }
  return failures;
}

AlternateProof prove_alternate(const Course& course, const Alternate& alternate,
                               const ProveRequest& request) {
  const auto start = Clock::now();
  AlternateProof proof{alternate, false, {}, "", 0};
  TestBuild source;
  source.variant = make_alternate_source(course, alternate);
  for (const Sanitize sanitize : modes_of(course, alternate, request)) {
    const std::vector<const Test*> tests = tests_for(course, alternate.task, sanitize);
    const BuildResult built = build_variant(course, sanitize, source, tests);
    std::vector<TestResult> results = run_built(course, sanitize, built, tests);
    if (request.seeds > 0 && sanitize == Sanitize::none)
      for (TestResult& result : run_built(course, sanitize, built, tests, {}, request.seeds))
        results.push_back(std::move(result));
    for (const TestResult& result : results) {
      if (result.verdict == Verdict::pass) continue;
      const std::string seed = request.seeds > 0 ? ", seed " + std::to_string(result.seed) : "";
      proof.rejected_by.push_back(result.id + " " + std::string(to_string(result.verdict)) + " (" +
                                  std::string(to_string(sanitize)) + seed + ")");
      if (proof.detail.empty()) proof.detail = result.message;
    }
  }
  remove_variant(course, alternate.id);
  proof.is_full = proof.rejected_by.empty();
  proof.duration_ms = ms_since(start);
  return proof;
}

// The shared build of each task, from its first mutant to its last.
class SharedBuilds {
 public:
  SharedBuilds(const Course& course, const ProveRequest& request, int jobs)
      : course_(course), request_(request), jobs_(jobs) {
    for (const Mutant& mutant : request.mutants) tasks_[mutant.task].mutants.push_back(mutant);
  }

  SharedBuild& take(const std::string& id) {
    const std::lock_guard lock(mutex_);
    OfTask& task = tasks_.at(id);
    if (!task.build)
      task.build.emplace(course_, task.mutants, tests_needed(course_, task.mutants, {}, request_),
                         jobs_);
    return *task.build;
  }

  // After the task's last mutant, adds what its build has found to the result.
  void give_back(const std::string& id, ProveResult& result) {
    const std::lock_guard lock(mutex_);
    OfTask& task = tasks_.at(id);
    if (++task.done < task.mutants.size()) return;
    std::ranges::copy(task.build->troubles(), std::back_inserter(result.notes));
    std::ranges::copy(task.build->solution_failures(),
                      std::back_inserter(result.solution_failures));
    task.build.reset();
  }

 private:
  struct OfTask {
    std::vector<Mutant> mutants;
    std::size_t done = 0;
    std::optional<SharedBuild> build;
  };

  const Course& course_;
  const ProveRequest& request_;
  int jobs_;
  std::mutex mutex_;
  std::map<std::string, OfTask> tasks_;
};

}  // namespace

int ProveResult::killed() const {
  return static_cast<int>(std::count_if(mutants.begin(), mutants.end(), [](const auto& proof) {
    return proof.outcome == Outcome::killed;
  }));
}

bool ProveResult::is_clean() const {
  return solution_failures.empty() && killed() == static_cast<int>(mutants.size()) &&
         std::all_of(alternates.begin(), alternates.end(),
                     [](const auto& proof) { return proof.is_full; });
}

ProveResult prove(const Course& course, const ProveRequest& request, const Progress& progress) {
  const int jobs = request.jobs > 0 ? request.jobs : os::processor_count();
  for (const auto& [sanitize, tests] :
       tests_needed(course, request.mutants, request.alternates, request))
    build_variants_libraries(course, sanitize, tests, jobs, progress);
  ProveResult result;
  result.solution_failures = failures_of_solution(course, request, progress);
  if (!result.solution_failures.empty()) return result;
  result.mutants.resize(request.mutants.size());
  result.alternates.resize(request.alternates.size());
  const std::size_t total = result.mutants.size() + result.alternates.size();
  SharedBuilds builds(course, request, jobs);
  std::mutex mutex;
  int done = 0;
  progress("prove", done, static_cast<int>(total), "");
  const auto prove_mutant_at = [&](std::size_t i) {
    const Mutant& mutant = request.mutants[i];
    const auto start = Clock::now();
    result.mutants[i] = prove_mutant(course, mutant, request, builds.take(mutant.task));
    result.mutants[i].duration_ms = ms_since(start);
    const std::lock_guard lock(mutex);
    builds.give_back(mutant.task, result);
    if (request.is_full) write_row(course, result.mutants[i]);
  };
  os::run_on_workers(jobs, total, [&](std::size_t i) {
    const bool is_mutant = i < result.mutants.size();
    const std::size_t other = i - result.mutants.size();
    if (is_mutant)
      prove_mutant_at(i);
    else
      result.alternates[other] = prove_alternate(course, request.alternates[other], request);
    const std::lock_guard lock(mutex);
    progress("prove", ++done, static_cast<int>(total),
             is_mutant ? request.mutants[i].id : request.alternates[other].id);
  });
  return result;
}

}  // namespace grader
