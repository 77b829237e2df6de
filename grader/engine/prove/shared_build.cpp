// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/prove/schema.hpp>
#include <grader/engine/prove/shared_build.hpp>

#include <algorithm>

namespace grader {
namespace fs = std::filesystem;
namespace {

using TextsByFile = std::map<fs::path, std::string>;  // by the path below src/

// Returns the mutant's patched files, or nothing if the mutant does not fit a schema and needs its
// own build. A patch that does not apply also returns nothing; the separate build reports the
// error.
TextsByFile texts_for_schema(const Course& course, const Mutant& mutant, const fs::path& original) {
  TextsByFile texts;
  try {
    const fs::path source = make_mutant_source(course, mutant);
    for (const fs::path& file : files_under(source))
      texts[file.lexically_relative(source)] = read_text(file);
    const bool fits = std::ranges::all_of(texts, [&](const auto& entry) {
      return !is_data_file(entry.first.string()) &&
             fits_schema(read_text(original / entry.first), entry.second);
    });
    if (!fits) texts.clear();
  } catch (const CourseError&) {
    texts.clear();
  }
  remove_variant(course, mutant.id);
  return texts;
}

}  // namespace

SharedSource shared_source(const Course& course, const std::vector<Mutant>& mutants) {
  if (mutants.size() < shared_mutants_min) return {};
  const Lab& lab = course.lab_of(*course.task(mutants.front().task));
  const fs::path original = course.root / "solutions" / lab.folder / "src";
  SharedSource source;
  std::map<fs::path, std::map<int, std::string>> by_file;
  for (const Mutant& mutant : mutants) {
    const int number = static_cast<int>(source.numbers.size()) + 1;
    for (const auto& [file, text] : texts_for_schema(course, mutant, original)) {
      source.numbers[mutant.id] = number;
      by_file[file][number] = text;
    }
  }
  if (source.numbers.size() < shared_mutants_min) return {};
  for (const auto& [file, texts] : by_file)
    source.texts[file] = schema_of(read_text(original / file), texts);
  return source;
}

SharedBuild::SharedBuild(const Course& course, const std::vector<Mutant>& mutants,
                         const TestsByMode& needed, int jobs)
    : course_(course), task_(mutants.front().task) {
  if (mutants.size() < shared_mutants_min) return;
  const SharedSource source = shared_source(course, mutants);
  numbers_ = source.numbers;
  options_.variant = make_source(course, course.lab_of(*course.task(task_)), task_, source.texts);
  options_.jobs = jobs;
  for (const auto& [sanitize, tests] : needed)
    for (const Test* test : tests)
      if (test->task == task_ && test->flavour != Flavour::compile)
        modes_[sanitize].tests.push_back(test);
}

SharedBuild::~SharedBuild() {
  if (!options_.variant.empty()) remove_variant(course_, task_);
}

void SharedBuild::build(Sanitize sanitize, Mode& mode) const {
  mode.built = build_variant(course_, sanitize, options_, mode.tests);
  for (const TestResult& result : run_built(course_, sanitize, mode.built, mode.tests)) {
    if (result.verdict == Verdict::pass) continue;
    mode.trouble = say("prove.one-by-one", task_, result.id, to_string(result.verdict),
                       to_string(sanitize), result.message);
    mode.solution_failures = failures_without_schema(sanitize, mode.tests);
    return;
  }
}

std::vector<std::string> SharedBuild::failures_without_schema(
    Sanitize sanitize, const std::vector<const Test*>& tests) const {
  const std::string id = task_ + "." + std::string(to_string(sanitize));
  TestBuild unchanged = options_;
  unchanged.variant = make_source(course_, course_.lab_of(*course_.task(task_)), id, {});
  std::vector<std::string> failures;
  for (const TestResult& result : run_variant(course_, sanitize, unchanged, tests))
    if (result.verdict != Verdict::pass) failures.push_back(failure_words(result, sanitize));
  remove_variant(course_, id);
  return failures;
}

std::optional<std::vector<TestResult>> SharedBuild::run(const Mutant& mutant, Sanitize sanitize,
                                                        const std::vector<const Test*>& tests) {
  const auto found = modes_.find(sanitize);
  if (found == modes_.end()) return std::nullopt;
  Mode& mode = found->second;
  std::call_once(mode.once, [&] { build(sanitize, mode); });
  if (!mode.solution_failures.empty())
    throw CourseError(say("prove.solution-fails", mode.solution_failures.front()));
  if (!holds(mutant) || !mode.trouble.empty()) return std::nullopt;
  return run_built(course_, sanitize, mode.built, tests, {selecting(numbers_.at(mutant.id))});
}

std::vector<std::string> SharedBuild::troubles() const {
  std::vector<std::string> all;
  for (const auto& [sanitize, mode] : modes_)
    if (!mode.trouble.empty() && mode.solution_failures.empty()) all.push_back(mode.trouble);
  return all;
}

std::vector<std::string> SharedBuild::solution_failures() const {
  std::vector<std::string> all;
  for (const auto& [sanitize, mode] : modes_)
    all.insert(all.end(), mode.solution_failures.begin(), mode.solution_failures.end());
  return all;
}

}  // namespace grader
