// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/variant.hpp>
#include <grader/engine/judge/misconceptions.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/prove/matrix.hpp>
#include <grader/engine/prove/prove.hpp>
#include <grader/engine/prove/variant_run.hpp>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <mutex>
#include <set>
#include <thread>

namespace grader {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::array<Sanitize, 3> all_modes = {Sanitize::none, Sanitize::asan, Sanitize::tsan};

std::int64_t ms_since(Clock::time_point start) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - start).count();
}

Sanitize mode_of(const Mutant& mutant) {
  if (mutant.mode == "asan") return Sanitize::asan;
  if (mutant.mode == "tsan") return Sanitize::tsan;
  return Sanitize::none;
}

std::vector<const Test*> simulated_for(const Course& course, const std::string& task) {
  std::vector<const Test*> tests = tests_for(course, task, Sanitize::none);
  std::erase_if(tests, [](const Test* test) { return test->flavour != Flavour::sim; });
  return tests;
}

// Which tests the proof leans on, by mode.
std::map<Sanitize, std::set<const Test*>> tests_needed(const Course& course,
                                                       const ProveRequest& request) {
  std::map<Sanitize, std::set<const Test*>> needed;
  const auto add_task = [&](const std::string& task, Sanitize sanitize) {
    for (const Test* test : tests_for(course, task, sanitize)) needed[sanitize].insert(test);
  };
  for (const Mutant& mutant : request.mutants) {
    for (const std::string& id : mutant.killed_by) needed[mode_of(mutant)].insert(course.test(id));
    if (request.is_full)
      for (const Sanitize sanitize : {Sanitize::none, mode_of(mutant)})
        add_task(mutant.task, sanitize);
    if (request.counts_seeds)
      for (const Test* test : simulated_for(course, mutant.task))
        needed[Sanitize::none].insert(test);
  }
  for (const Alternate& alternate : request.alternates) {
    for (const Sanitize sanitize : all_modes)
      if (request.is_full || sanitize == Sanitize::none) add_task(alternate.task, sanitize);
  }
  return needed;
}

// Builds what variants are linked with, and makes sure that the solution passes.
std::vector<std::string> failures_of_solution(const Course& course, const ProveRequest& request,
                                              const Progress& progress) {
  std::vector<std::string> failures;
  for (const auto& [sanitize, tests] : tests_needed(course, request)) {
    Request question;
    question.tree = Tree::solutions;
    question.sanitize = sanitize;
    question.jobs = request.jobs;
    for (const Test* test : select(course, {}, false))
      if (tests.contains(test)) question.tests.push_back(test);
    const RunResult run = judge(course, question, progress);
    for (const LabResult& lab : run.labs)
      for (const TaskResult& task : lab.tasks)
        for (const TestResult& test : task.tests)
          if (test.verdict != Verdict::pass)
            failures.push_back(test.id + " " + std::string(to_string(test.verdict)) + " (" +
                               run.sanitize + ")");
  }
  return failures;
}

// A task's precompiled header pays from its third mutant on.
TestBuild variant_of(const ProveRequest& request, const std::string& task,
                     const std::filesystem::path& source) {
  TestBuild options;
  options.variant = source;
  options.is_repeated = std::count_if(request.mutants.begin(), request.mutants.end(),
                                      [&](const Mutant& one) { return one.task == task; }) >= 3;
  return options;
}

// The test's own rule, or the one that a simulation found broken.
bool names_rule(const TestResult& result, const std::string& rule) {
  return result.rule == rule || result.broken_rule == rule;
}

void note_seeds(const TestResult& result, MutantProof& proof) {
  if (!result.campaign || !result.campaign->has_failed) return;
  proof.seeds = std::min(proof.seeds.value_or(result.campaign->seeds), result.campaign->seeds);
}

void judge_mutant(const std::vector<TestResult>& results, MutantProof& proof) {
  const Mutant& mutant = proof.mutant;
  const auto is_killer = [&](const TestResult& result) {
    return std::find(mutant.killed_by.begin(), mutant.killed_by.end(), result.id) !=
           mutant.killed_by.end();
  };
  bool is_survivor = false;
  bool is_named_reason = false;
  for (const TestResult& result : results) {
    if (result.verdict != Verdict::pass) proof.caught_by.push_back(result.id);
    if (!is_killer(result)) continue;
    if (result.verdict != Verdict::pass) proof.signs[result.id] = sign_of(result);
    if (!value_of(result).empty()) proof.values[result.id] = value_of(result);
    if (result.verdict == Verdict::build) {
      proof.outcome = Outcome::broken;
      proof.detail = result.message;
      return;
    }
    if (result.verdict == Verdict::pass) {
      is_survivor = true;
      proof.detail = say("prove.passed", result.id);
      continue;
    }
    if (proof.verdict.empty()) proof.verdict = to_string(result.verdict);
    const bool is_same =
        to_string(result.verdict) == mutant.verdict && names_rule(result, mutant.rule);
    if (is_same) is_named_reason = true;
    if (is_same) note_seeds(result, proof);
    if (!is_same && !is_named_reason)
      proof.detail = say("prove.other-reason", result.id, to_string(result.verdict),
                         result.broken_rule.empty() ? result.rule : result.broken_rule,
                         mutant.verdict, mutant.rule);
  }
  if (is_survivor) {
    proof.outcome = Outcome::survived;
  } else {
    proof.outcome = is_named_reason ? Outcome::killed : Outcome::other_reason;
    if (is_named_reason) proof.detail.clear();
  }
}

// The tests of the task that fail in one mode: a part of the mutant's row of the kill matrix. What
// did not come to a judgement (no memory for the compiler, say) is no row.
void fill_row(const std::vector<TestResult>& results, Sanitize sanitize, MutantProof& proof) {
  std::vector<std::string>& failed = proof.row[sanitize];
  for (const TestResult& result : results) {
    const bool is_cut_short = result.verdict == Verdict::build && !has(result.message, ": error: ");
    if (is_cut_short || result.verdict == Verdict::grader_error)
      throw CourseError(say("prove.not-judged", proof.mutant.id, result.id,
                            to_string(result.verdict), to_string(sanitize), result.message));
    if (result.verdict != Verdict::pass) failed.push_back(result.id);
    note_seeds(result, proof);
  }
  std::sort(failed.begin(), failed.end());
}

// How many seeds do the task's other simulated tests take to see the mutant?
void count_seeds(const Course& course, const TestBuild& source, MutantProof& proof) {
  for (const TestResult& result :
       run_variant(course, Sanitize::none, source, simulated_for(course, proof.mutant.task)))
    note_seeds(result, proof);
}

// The killers stay first: after some timeouts, the tests of a program get less time.
std::vector<const Test*> with_others(std::vector<const Test*> killers,
                                     const std::vector<const Test*>& all) {
  for (const Test* test : all)
    if (std::find(killers.begin(), killers.end(), test) == killers.end()) killers.push_back(test);
  return killers;
}

MutantProof prove_mutant(const Course& course, const Mutant& mutant, const ProveRequest& request) {
  const auto start = Clock::now();
  MutantProof proof;
  proof.mutant = mutant;
  std::vector<const Test*> tests;
  for (const std::string& id : mutant.killed_by) tests.push_back(course.test(id));
  const Sanitize own = mode_of(mutant);
  if (request.is_full) tests = with_others(tests, tests_for(course, mutant.task, own));
  try {
    const TestBuild source = variant_of(request, mutant.task, make_mutant_source(course, mutant));
    const std::vector<TestResult> results = run_variant(course, own, source, tests);
    judge_mutant(results, proof);
    if (request.is_full) fill_row(results, own, proof);
    if (request.is_full && own != Sanitize::none)
      fill_row(run_variant(course, Sanitize::none, source,
                           tests_for(course, mutant.task, Sanitize::none)),
               Sanitize::none, proof);
    if (request.counts_seeds && !request.is_full) count_seeds(course, source, proof);
    std::filesystem::remove_all(course.root / "build" / "prove" / mutant.id);
  } catch (const CourseError& error) {
    proof.outcome = Outcome::broken;
    proof.detail = error.what();
  }
  proof.duration_ms = ms_since(start);
  return proof;
}

AlternateProof prove_alternate(const Course& course, const Alternate& alternate,
                               const ProveRequest& request) {
  const auto start = Clock::now();
  AlternateProof proof{alternate, false, {}, "", 0};
  const TestBuild source =
      variant_of(request, alternate.task, make_alternate_source(course, alternate));
  for (const Sanitize sanitize : all_modes) {
    if (!request.is_full && sanitize != Sanitize::none) continue;
    for (const TestResult& result :
         run_variant(course, sanitize, source, tests_for(course, alternate.task, sanitize))) {
      if (result.verdict == Verdict::pass) continue;
      proof.rejected_by.push_back(result.id + " " + std::string(to_string(result.verdict)) + " (" +
                                  std::string(to_string(sanitize)) + ")");
      if (proof.detail.empty()) proof.detail = result.message;
    }
  }
  std::filesystem::remove_all(course.root / "build" / "prove" / alternate.id);
  proof.is_full = proof.rejected_by.empty();
  proof.duration_ms = ms_since(start);
  return proof;
}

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
  ProveResult result;
  result.solution_failures = failures_of_solution(course, request, progress);
  if (!result.solution_failures.empty()) return result;
  result.mutants.resize(request.mutants.size());
  result.alternates.resize(request.alternates.size());
  const std::size_t total = result.mutants.size() + result.alternates.size();
  std::atomic<std::size_t> next{0};
  std::mutex mutex;
  int done = 0;
  const auto work = [&] {
    for (std::size_t i = next++; i < total; i = next++) {
      const bool is_mutant = i < result.mutants.size();
      const std::size_t other = i - result.mutants.size();
      if (is_mutant)
        result.mutants[i] = prove_mutant(course, request.mutants[i], request);
      else
        result.alternates[other] =
            prove_alternate(course, request.alternates[other], request);
      const std::lock_guard lock(mutex);
      if (is_mutant && request.is_full) write_row(course, result.mutants[i]);
      progress("prove", ++done, static_cast<int>(total),
               is_mutant ? request.mutants[i].id : request.alternates[other].id);
    }
  };
  std::vector<std::jthread> workers;
  const int jobs = request.jobs > 0 ? request.jobs : os::processor_count();
  for (int i = 0; i < jobs; ++i) workers.emplace_back(work);
  workers.clear();  // joins
  return result;
}

}  // namespace grader
