// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/kill_matrix.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace grader {
namespace {

constexpr std::size_t row_digest_digits = 8;

Sha256 digest_of_tests(const Course& course, const Task& task) {
  const std::string& lab = course.lab_of(task).folder;
  Sha256 digest;
  for (const auto& folder : {course.root / "labs" / lab / "tests" / task.id,
                             course.root / "grader/hidden" / lab / task.id})
    for (const std::filesystem::path& file : files_under(folder))
      if (file.extension() == ".cpp" || file.extension() == ".hpp") digest.add(read_text(file));
  return digest;
}

}  // namespace

std::filesystem::path matrix_file(const Course& course, const Lab& lab) {
  return course.root / "grader" / "mutants" / lab.folder / "matrix.json";
}

nlohmann::json read_matrix(const std::filesystem::path& file) {
  using Rows = nlohmann::json;
  if (!std::filesystem::exists(file)) return Rows::object();
  const Rows whole = Rows::parse(read_text(file), nullptr, false);
  if (!whole.is_object() || !whole.contains("mutants") || !whole["mutants"].is_object())
    return Rows::object();
  Rows rows = Rows::object();
  for (const auto& [id, row] : whole["mutants"].items())
    if (row.is_object()) rows[id] = row;
  return rows;
}

std::map<std::string, std::string> row_digests(const Course& course,
                                               const std::vector<Mutant>& mutants) {
  std::map<std::string, Sha256> of_tasks;
  std::map<std::string, std::string> digests;
  for (const Mutant& mutant : mutants) {
    if (!of_tasks.contains(mutant.task))
      of_tasks[mutant.task] = digest_of_tests(course, *course.task(mutant.task));
    Sha256 digest = of_tasks[mutant.task];
    digest.add(mutant.mode);
    for (const std::string& test : mutant.killed_by) digest.add(test);
    for (const std::string& line : lines_of(read_text(mutant.patch)))
      if (line.starts_with('+') || line.starts_with('-')) digest.add(line);
    digests[mutant.id] = digest.hex().substr(0, row_digest_digits);
  }
  return digests;
}

std::vector<Mutant> stale_mutants(const Course& course, std::vector<Mutant> mutants) {
  const std::map<std::string, std::string> digests = row_digests(course, mutants);
  nlohmann::json rows = nlohmann::json::object();
  for (const Lab& lab : course.labs) rows.update(read_matrix(matrix_file(course, lab)));
  std::erase_if(mutants, [&](const Mutant& mutant) {
    return rows.contains(mutant.id) && rows[mutant.id]["digest"] == digests.at(mutant.id);
  });
  return mutants;
}

}  // namespace grader
