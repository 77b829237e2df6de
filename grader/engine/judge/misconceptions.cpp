// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/proofs.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/misconceptions.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace grader {
namespace fs = std::filesystem;
using Json = nlohmann::json;
namespace {

// The failing tests of a task, if every test of it was judged and nothing but tests went wrong.
std::vector<std::string> failing_tests(const Course& course, const TaskResult& task) {
  std::vector<std::string> failing;
  if (task.tests.size() != course.tests_of(*course.task(task.id)).size()) return {};
  for (const TestResult& test : task.tests) {
    if (test.verdict == Verdict::pass || test.verdict == Verdict::skipped) continue;
    if (test.verdict == Verdict::build || test.verdict == Verdict::not_implemented) return {};
    failing.push_back(test.id);
  }
  std::sort(failing.begin(), failing.end());
  return failing;
}

// An assertion that blames the wrong line fails the same tests as one that is missing.
bool fails_alike(const Json& signs, const TaskResult& task) {
  return std::all_of(task.tests.begin(), task.tests.end(), [&](const TestResult& test) {
    return !signs.contains(test.id) || signs.at(test.id) == sign_of(test);
  });
}

void name_misconception(const Course& course, const Json& matrix, const std::string& mode,
                        const std::vector<Mutant>& mutants, TaskResult& task) {
  const std::vector<std::string> failing = failing_tests(course, task);
  if (failing.empty()) return;
  const Mutant* match = nullptr;
  for (const Mutant& mutant : mutants) {
    if (mutant.task != task.id || !matrix.contains(mutant.id)) continue;
    const Json& row = matrix[mutant.id];
    if (row.value(mode, std::vector<std::string>()) != failing) continue;
    if (!fails_alike(row.value("signs", Json::object()), task)) continue;
    if (match != nullptr) return;  // two mistakes that look the same from outside
    match = &mutant;
  }
  if (match == nullptr) return;
  for (TestResult& test : task.tests)
    if (test.verdict != Verdict::pass && test.verdict != Verdict::skipped)
      test.misconception = say("matrix.misconception", match->id, match->what, match->source);
}

}  // namespace

fs::path matrix_file(const Course& course, const Lab& lab) {
  return course.root / "grader" / "mutants" / lab.folder / "matrix.json";
}

// Mutant id -> {"none": [...], "asan": [...], "tsan": [...]}, sorted by id.
Json read_matrix(const fs::path& file) {
  if (!fs::exists(file)) return Json::object();
  const Json json = Json::parse(read_text(file), nullptr, false);
  return json.is_object() ? json.value("mutants", Json::object()) : Json::object();
}

std::string sign_of(const TestResult& test) {
  std::string sign(to_string(test.verdict));
  if (test.failure && !test.failure->expression.empty()) sign += " " + test.failure->expression;
  return sign;
}

void name_misconceptions(const Course& course, RunResult& run) {
  for (LabResult& lab : run.labs) {
    const Json matrix = read_matrix(matrix_file(course, *course.lab(lab.id)));
    if (matrix.empty()) continue;
    const std::vector<Mutant> mutants = load_mutants(course);
    for (TaskResult& task : lab.tasks)
      name_misconception(course, matrix, run.sanitize, mutants, task);
  }
}

}  // namespace grader
