// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/mutants/proofs.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/misconceptions.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <sstream>

namespace grader {
using Json = nlohmann::json;
namespace {

constexpr std::size_t value_bytes_max = 48;
constexpr std::size_t mark_digits = 6;

bool has_outcome(const TestResult& test) {
  return test.verdict != Verdict::skipped && test.verdict != Verdict::build &&
         test.verdict != Verdict::not_implemented && test.verdict != Verdict::grader_error;
}

// Returns row[field][test], or "" if that is missing or the row is malformed.
std::string row_entry(const Json& row, const char* field, const std::string& test) {
  const bool is_there = row.contains(field) && row[field].contains(test);
  return is_there && row[field][test].is_string() ? row[field][test].get<std::string>() : "";
}

bool fails_alike(const Json& row, const Symptom& seen) {
  const std::string mark = row_entry(row, "marks", seen.test);
  if (row.contains("marks") && mark != seen.mark) return false;
  const std::string sign = row_entry(row, "signs", seen.test);
  return sign.empty() || (sign == seen.sign && row_entry(row, "values", seen.test) == seen.value);
}

// Should this test be ignored when the learner's results are compared with a mutant's row of the
// kill matrix? Tests with real threads, and campaigns (runs with many random seeds), find a mistake
// only by chance. They are ignored unless the mutant's note lists them in `killed_by`. If the row
// has no "marks" (digests of its failures, see mark_of), there is too little other evidence, so
// campaigns are not ignored.
bool is_by_luck(const Course& course, const Json& row, const Symptom& seen) {
  if (!row_entry(row, "signs", seen.test).empty()) return false;
  const Test* const entry = course.test(seen.test);
  return (entry != nullptr && entry->flavour == Flavour::threads) ||
         (seen.is_campaign && row.contains("marks"));
}

// Does the row record more than verdicts? A bare "WRONG" is not enough to name a mistake, because a
// quite different mistake may fail the same tests.
bool is_specific(const Course& course, const Json& row, const std::vector<Symptom>& symptoms) {
  return std::ranges::any_of(symptoms, [&](const Symptom& seen) {
    return !is_by_luck(course, row, seen) && (has(row_entry(row, "signs", seen.test), " ") ||
                                              !row_entry(row, "marks", seen.test).empty());
  });
}

bool fits_row(const Course& course, const Json& row, const std::string& mode,
              const std::vector<Symptom>& symptoms) {
  const bool is_sanitized = row.contains("asan") || row.contains("tsan");
  const std::string measured = is_sanitized ? mode : "none";
  if (!row.contains(measured) || (is_sanitized && mode == "none")) return false;
  const Json& failed = row[measured];
  return std::ranges::all_of(symptoms, [&](const Symptom& seen) {
    const bool mutant_fails = std::find(failed.begin(), failed.end(), seen.test) != failed.end();
    const bool agrees = seen.fails ? mutant_fails && fails_alike(row, seen) : !mutant_fails;
    return agrees || is_by_luck(course, row, seen);
  });
}

// Can these results be matched with a mutant? All tests of the task must have been run, because the
// results of a few tests fit too many mistakes. Project tasks are excluded: there the learner
// designs the solution, and the mutants fit only the reference's design.
bool can_be_matched(const Course& course, const TaskResult& task) {
  const Task& entry = *course.task(task.id);
  if (entry.is_project || task.tests.size() < course.tests_of(entry).size()) return false;
  bool has_failure = false;
  for (const TestResult& test : task.tests) {
    if (test.verdict == Verdict::skipped) continue;
    if (!has_outcome(test)) return false;
    has_failure |= test.verdict != Verdict::pass;
  }
  return has_failure;
}

}  // namespace

std::string sign_of(const TestResult& test) {
  std::string sign(to_string(test.verdict));
  if (test.failure && !test.failure->expression.empty())
    return sign + " " + test.failure->expression;
  return test.broken_rule.empty() ? sign : sign + " " + test.broken_rule;
}

std::string value_of(const TestResult& test) {
  std::string value = test.failure ? test.failure->actual.substr(0, value_bytes_max) : "";
  // This is how Catch2 prints a pointer. The address is hidden, because it differs from run to run.
  if (value.starts_with("0x0000") && value.size() == 2 + 2 * sizeof(void*)) return "an address";
  std::replace_if(
      value.begin(), value.end(), [](char c) { return c < ' ' || c > '~'; }, '?');
  return value;
}

std::string mark_of(const TestResult& test) {
  std::string text = sign_of(test);
  // Add the text of the failing step to the digest. Tests that search through schedules or
  // simulated runs are an exception, because their steps depend on the design of the learner's
  // code, and on how the failing run was shrunk.
  if (test.failure && test.choices.empty() && test.moments.empty() && test.threads.empty()) {
    for (const Step& step : test.failure->steps)
      if (step.number == test.failure->failing_step) text += " " + step.text;
    if (test.verdict == Verdict::wrong) text += " " + test.message + " " + test.failure->actual;
  }
  if (!has(text, " ")) return "";
  Sha256 digest;
  std::istringstream words(text);
  for (std::string word; words >> word;)
    // Skip source locations and addresses.
    if (!has(word, "pp:") && !has(word, "0x")) digest.add(word + " ");
  return digest.hex().substr(0, mark_digits);
}

std::vector<Symptom> symptoms_of(const TaskResult& task) {
  std::vector<Symptom> symptoms;
  for (const TestResult& test : task.tests)
    if (has_outcome(test))
      symptoms.push_back({test.id, test.verdict != Verdict::pass, test.campaign.has_value(),
                          sign_of(test), value_of(test), mark_of(test)});
  return symptoms;
}

std::string matching_mutant(const Course& course, const Json& rows, const std::string& mode,
                            const std::vector<Symptom>& symptoms) {
  std::vector<std::string> fitting;
  for (const auto& [id, row] : rows.items())
    if (fits_row(course, row, mode, symptoms)) fitting.push_back(id);
  if (fitting.size() != 1 || !is_specific(course, rows[fitting.front()], symptoms)) return "";
  return fitting.front();
}

void name_misconceptions(const Course& course, RunResult& run) {
  if (run.seed != 1) return;  // the matrix was measured with seed 1
  for (LabResult& lab : run.labs) {
    for (TaskResult& task : lab.tasks) {
      // Naming the mistake would be a hint, and the teacher has withheld this task's hints.
      if (course.syllabus.without_hints.contains(task.id)) continue;
      if (!can_be_matched(course, task)) continue;
      const Json matrix = read_matrix(matrix_file(course, *course.lab(lab.id)));
      if (matrix.empty()) continue;
      const std::vector<Mutant> mutants = load_mutants(course, course.task(task.id));
      Json rows = Json::object();
      for (const Mutant& mutant : mutants)
        if (matrix.contains(mutant.id)) rows[mutant.id] = matrix[mutant.id];
      const std::string id = matching_mutant(course, rows, run.sanitize, symptoms_of(task));
      const auto named = std::ranges::find(mutants, id, &Mutant::id);
      if (named == mutants.end()) continue;
      for (TestResult& test : task.tests)
        if (has_outcome(test) && test.verdict != Verdict::pass)
          test.misconception = say("matrix.same-failures", named->id, named->what);
    }
  }
}

}  // namespace grader
