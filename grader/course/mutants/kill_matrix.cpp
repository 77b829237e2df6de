// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/mutants/digests.hpp>
#include <grader/course/mutants/kill_matrix.hpp>
#include <grader/course/sources.hpp>
#include <grader/course/text.hpp>

#include <nlohmann/json.hpp>

namespace grader {
namespace {

// Returns the JSON objects under one top-level field of the file. A damaged file, field or entry is
// treated as missing.
nlohmann::json read_matrix_field(const std::filesystem::path& file, const char* field) {
  nlohmann::json objects = nlohmann::json::object();
  if (!std::filesystem::exists(file)) return objects;
  const nlohmann::json whole = nlohmann::json::parse(read_text(file), nullptr, false);
  if (!whole.is_object() || !whole.contains(field) || !whole[field].is_object()) return objects;
  for (const auto& [id, object] : whole[field].items())
    if (object.is_object()) objects[id] = object;
  return objects;
}

struct TestsOfToday {
  SourceTests sources;
  nlohmann::json digests;
};

std::vector<const Test*> tests_of_changed_files(const Course& course, const TestsOfToday& today,
                                                const nlohmann::json& measured) {
  std::vector<const Test*> tests;
  for (const SourceTest& source : today.sources.tests) {
    const bool is_same =
        measured.contains(source.file) && measured[source.file] == today.digests[source.file];
    if (!is_same && course.test(source.id) != nullptr) tests.push_back(course.test(source.id));
  }
  return tests;
}

}  // namespace

std::filesystem::path matrix_file(const Course& course, const Lab& lab) {
  return course.root / "grader" / "mutants" / lab.folder / "matrix.json";
}

nlohmann::json read_matrix(const std::filesystem::path& file) {
  return read_matrix_field(file, "mutants");
}

nlohmann::json read_measured_tests(const std::filesystem::path& file) {
  return read_matrix_field(file, "tests");
}

TestsByMutant outdated_tests(const Course& course, const std::vector<Mutant>& mutants) {
  nlohmann::json rows = nlohmann::json::object();
  nlohmann::json measured_tests = nlohmann::json::object();
  for (const Lab& lab : course.labs) {
    rows.update(read_matrix(matrix_file(course, lab)));
    measured_tests.update(read_measured_tests(matrix_file(course, lab)));
  }
  std::map<std::string, TestsOfToday> of_tasks;
  TestsByMutant outdated;
  for (const Mutant& mutant : mutants) {
    const Task& task = *course.task(mutant.task);
    nlohmann::json& row = rows[mutant.id];
    if (row["digest"] != mutant_digest(mutant)) {
      outdated[mutant.id] = course.tests_of(task);
      continue;
    }
    const auto [today, is_new] = of_tasks.try_emplace(task.id);
    if (is_new) today->second = {scan_task_tests(course, task), test_digests(course, task)};
    const nlohmann::json& measured = row.contains("tests") ? row["tests"] : measured_tests[task.id];
    if (measured != today->second.digests)
      outdated[mutant.id] = tests_of_changed_files(course, today->second, measured);
  }
  return outdated;
}

}  // namespace grader
