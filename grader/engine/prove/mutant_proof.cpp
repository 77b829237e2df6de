// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/misconceptions.hpp>
#include <grader/engine/prove/mutant_proof.hpp>
#include <grader/engine/prove/trial.hpp>

#include <algorithm>

namespace grader {
namespace {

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

std::vector<const Test*> tests_among(const Course& course, const std::string& task,
                                     Sanitize sanitize, const std::vector<const Test*>& wanted) {
  std::vector<const Test*> tests = tests_for(course, task, sanitize);
  std::erase_if(tests, [&](const Test* test) { return std::ranges::count(wanted, test) == 0; });
  return tests;
}

// Does the result name this rule of the task's contract? It may be the rule that the test is
// written to check, or a rule whose violation a simulation detected.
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
    if (result.verdict != Verdict::pass && !mark_of(result).empty())
      proof.marks[result.id] = mark_of(result);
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

// Records the tests that fail in one mode, as a part of the mutant's row in the kill matrix. Throws
// if a test could not be judged, for example because the compiler ran out of memory.
void fill_row(const std::vector<TestResult>& results, Sanitize sanitize, MutantProof& proof) {
  std::vector<std::string>& failed = proof.row[sanitize];
  for (const TestResult& result : results) {
    const bool is_cut_short = result.verdict == Verdict::build && !has(result.message, ": error: ");
    if (is_cut_short || result.verdict == Verdict::grader_error)
      throw CourseError(say("prove.not-judged", proof.mutant.id, result.id,
                            to_string(result.verdict), to_string(sanitize), result.message));
    proof.tests_run.insert(result.id);
    if (result.verdict != Verdict::pass) failed.push_back(result.id);
    note_seeds(result, proof);
  }
  std::sort(failed.begin(), failed.end());
}

// Appends the other tests to the killers (the tests named in the mutant's note). The killers run
// first so that they get their full time limit: once several tests have timed out, the grader gives
// less time to the remaining tests of a rule that has failed.
std::vector<const Test*> with_others(std::vector<const Test*> killers,
                                     const std::vector<const Test*>& all) {
  for (const Test* test : all)
    if (std::find(killers.begin(), killers.end(), test) == killers.end()) killers.push_back(test);
  return killers;
}

class MutantRun {
 public:
  MutantRun(const Course& course, const Mutant& mutant, const ProveRequest& request)
      : course_(course), mutant_(mutant), request_(request) {}

  // Without `shared`, all tests run on the mutant's own build.
  MutantProof prove(SharedBuild* shared) {
    MutantProof proof;
    proof.mutant = mutant_;
    try {
      for (const auto& [sanitize, tests] : tests_to_run(course_, mutant_, request_)) {
        const std::vector<TestResult> results = run(shared, sanitize, tests);
        if (sanitize == mode_of(mutant_)) judge_mutant(results, proof);
        if (request_.is_full) fill_row(results, sanitize, proof);
        if (!request_.counts_seeds || sanitize != Sanitize::none) continue;
        for (const TestResult& result : results) note_seeds(result, proof);
      }
    } catch (const CourseError& error) {
      proof.outcome = Outcome::broken;
      proof.detail = error.what();
    }
    return proof;
  }

  bool has_shared() const { return has_shared_; }

 private:
  std::vector<TestResult> run(SharedBuild* shared, Sanitize sanitize,
                              std::vector<const Test*> tests) {
    const auto is_run = [](const Test* test) { return test->flavour != Flavour::compile; };
    std::vector<const Test*> running;
    std::ranges::copy_if(tests, std::back_inserter(running), is_run);
    std::vector<TestResult> results;
    if (auto got = shared == nullptr ? std::nullopt : shared->run(mutant_, sanitize, running)) {
      has_shared_ = true;
      results = std::move(*got);
      std::erase_if(tests, is_run);
    }
    if (tests.empty()) return results;
    if (own_.variant.empty()) own_.variant = make_mutant_source(course_, mutant_);
    for (TestResult& result : run_variant(course_, sanitize, own_, tests))
      results.push_back(std::move(result));
    return results;
  }

  const Course& course_;
  const Mutant& mutant_;
  const ProveRequest& request_;
  TestBuild own_;
  bool has_shared_ = false;
};

}  // namespace

TestsByMode tests_to_run(const Course& course, const Mutant& mutant, const ProveRequest& request) {
  TestsByMode tests;
  const Sanitize own = mode_of(mutant);
  if (!request.trial_tests.empty()) {
    tests[own] = tests_among(course, mutant.task, own, request.trial_tests);
    return tests;
  }
  for (const std::string& id : mutant.killed_by) tests[own].push_back(course.test(id));
  const auto add = [&](Sanitize sanitize, const std::vector<const Test*>& more) {
    tests[sanitize] = with_others(tests[sanitize], more);
  };
  if (request.is_full) {
    const auto outdated = request.outdated.find(mutant.id);
    const std::vector<const Test*> wanted = outdated == request.outdated.end()
                                                ? course.tests_of(*course.task(mutant.task))
                                                : with_others(tests[own], outdated->second);
    for (const Sanitize sanitize : {own, Sanitize::none})
      add(sanitize, tests_among(course, mutant.task, sanitize, wanted));
  }
  if (request.counts_seeds) add(Sanitize::none, simulated_for(course, mutant.task));
  return tests;
}

MutantProof prove_mutant(const Course& course, const Mutant& mutant, const ProveRequest& request,
                         SharedBuild& shared) {
  if (!request.trial_tests.empty())
    return try_patch(course, mutant, tests_to_run(course, mutant, request)[Sanitize::none], shared);
  MutantRun run(course, mutant, request);
  MutantProof proof = run.prove(&shared);
  if (proof.outcome != Outcome::killed && run.has_shared()) proof = run.prove(nullptr);
  remove_variant(course, mutant.id);
  return proof;
}

}  // namespace grader
