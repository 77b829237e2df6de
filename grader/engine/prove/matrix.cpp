// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/mutants/digests.hpp>
#include <grader/course/mutants/kill_matrix.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/prove/matrix.hpp>

#include <nlohmann/json.hpp>

#include <set>

namespace grader {
namespace fs = std::filesystem;
using Json = nlohmann::json;
namespace {

// One line for each entry, so that a diff shows which have changed.
std::string matrix_field_text(const std::string& name, const Json& entries) {
  std::string text = "  \"" + name + "\": {\n";
  std::size_t left = entries.size();
  for (const auto& [id, entry] : entries.items())
    text += "    \"" + id + "\": " + entry.dump() + (--left == 0 ? "\n" : ",\n");
  return text + "  }";
}

// What the proof has not run again stays as `before` has it, unless that test no longer exists.
Json renewed_row(const Course& course, const MutantProof& proof, Json before) {
  const auto stays = [&](const std::string& test) {
    return !proof.tests_run.contains(test) && course.test(test) != nullptr;
  };
  Json row;
  for (const auto& [sanitize, failed] : proof.row) {
    const std::string mode(to_string(sanitize));
    std::set<std::string> all(failed.begin(), failed.end());
    for (const Json& test : before[mode])
      if (test.is_string() && stays(test)) all.insert(test.get<std::string>());
    row[mode] = all;
  }
  row["signs"] = proof.signs;
  if (!proof.values.empty()) row["values"] = proof.values;
  if (!proof.marks.empty()) row["marks"] = proof.marks;
  for (const auto& [test, mark] : before["marks"].items())
    if (stays(test)) row["marks"][test] = mark;
  return row;
}

// A row has digests of its own only while other rows of its task are still older.
void share_test_digests(const Course& course, const Task& task, const Json& today, Json& rows,
                        Json& of_task) {
  std::vector<Json*> own;
  for (const Mutant& mutant : load_mutants(course, &task))
    if (rows.contains(mutant.id)) own.push_back(&rows[mutant.id]);
  bool are_all_current = true;
  for (const Json* row : own)
    are_all_current = are_all_current && row->value("tests", of_task) == today;
  if (are_all_current) of_task = today;
  for (Json* row : own)
    if (row->value("tests", of_task) == of_task) row->erase("tests");
}

}  // namespace

void write_row(const Course& course, const MutantProof& proof) {
  if (proof.outcome != Outcome::killed) return;
  const Task& task = *course.task(proof.mutant.task);
  const fs::path file = matrix_file(course, course.lab_of(task));
  const Json before = read_matrix(file);
  Json rows = Json::object();
  for (const auto& [id, row] : before.items())
    if (fs::exists(file.parent_path() / (id + ".diff")) || fs::exists(file.parent_path() / id))
      rows[id] = row;
  const std::string digest = mutant_digest(proof.mutant);
  const Json today = test_digests(course, task);
  Json& row = rows[proof.mutant.id];
  row = renewed_row(course, proof, row["digest"] == digest ? row : Json());
  row["digest"] = digest;
  row["tests"] = today;
  Json tests = read_measured_tests(file);
  share_test_digests(course, task, today, rows, tests[task.id]);
  write_text(file, "{\n  \"format\": 1,\n" + matrix_field_text("tests", tests) + ",\n" +
                       matrix_field_text("mutants", rows) + "\n}\n");
}

}  // namespace grader
