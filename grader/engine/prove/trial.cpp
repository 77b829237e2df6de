// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/mutants/mutant_file.hpp>
#include <grader/engine/prove/trial.hpp>

namespace grader {
namespace {

// The tests of each flavour are built only when all earlier flavours have passed. That saves time,
// because most patches already fail a plain test.
std::optional<TestResult> first_failure_of(const Course& course, const Mutant& patch,
                                           const std::vector<const Test*>& tests,
                                           SharedBuild& shared) {
  std::map<Flavour, std::vector<const Test*>> by_flavour;
  for (const Test* test : tests) by_flavour[test->flavour].push_back(test);
  TestBuild own;
  own.variant = make_mutant_source(course, patch);
  for (const auto& [flavour, group] : by_flavour) {
    std::optional<BuildResult> built;
    for (const Test* test : group) {
      std::optional<std::vector<TestResult>> results;
      if (flavour != Flavour::compile) results = shared.run(patch, Sanitize::none, {test});
      if (!results) {
        if (!built) built = build_variant(course, Sanitize::none, own, group);
        results = run_built(course, Sanitize::none, *built, {test});
      }
      if (results->front().verdict != Verdict::pass) return results->front();
    }
  }
  return std::nullopt;
}

// Rejects a patch whose name does not end in .diff. If it were skipped silently, nobody would
// notice that the tests might not catch it.
void refuse_other_endings(const Course& course, const std::filesystem::path& folder) {
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(folder, ignored)) {
    const std::string name = entry.path().filename().string();
    const bool names_task = course.task(name.substr(0, name.find('-'))) != nullptr;
    const bool is_backup = name.ends_with('~');
    if (names_task && !is_backup && !name.ends_with(".diff") && entry.is_regular_file(ignored))
      throw UsageError(say("prove.trial-ending", entry.path().string()));
  }
}

}  // namespace

std::vector<Mutant> load_trial(const Course& course, const std::filesystem::path& folder) {
  refuse_other_endings(course, folder);
  std::vector<Mutant> patches;
  for (const std::filesystem::path& file : mutant_files(folder)) {
    Mutant patch;
    patch.id = file.stem().string();
    patch.task = patch.id.substr(0, patch.id.find('-'));
    patch.patch = std::filesystem::absolute(file);
    if (course.task(patch.task) == nullptr || patch.id == patch.task)
      throw UsageError(say("prove.trial-name", file.string()));
    if (std::filesystem::file_size(file) > mutant_kib_max * 1024)
      throw UsageError(file.string() + " " + say("mutant.too-large", mutant_kib_max));
    patches.push_back(std::move(patch));
  }
  if (patches.empty()) throw UsageError(say("prove.trial-empty", folder.string()));
  return patches;
}

MutantProof try_patch(const Course& course, const Mutant& patch,
                      const std::vector<const Test*>& tests, SharedBuild& shared) {
  MutantProof proof;
  proof.mutant = patch;
  try {
    const std::optional<TestResult> failure = first_failure_of(course, patch, tests, shared);
    if (!failure) {
      proof.outcome = Outcome::survived;
      proof.detail = say("prove.trial-passed");
    } else if (failure->verdict == Verdict::build || failure->verdict == Verdict::grader_error) {
      proof.detail = failure->message;
    } else {
      proof.outcome = Outcome::killed;
      proof.verdict = to_string(failure->verdict);
      proof.caught_by = {failure->id};
      proof.detail = say("prove.trial-rule",
                         failure->broken_rule.empty() ? failure->rule : failure->broken_rule);
    }
  } catch (const CourseError& error) {
    proof.detail = error.what();
  }
  remove_variant(course, patch.id);
  return proof;
}

}  // namespace grader
