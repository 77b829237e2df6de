// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/checks/check.hpp>
#include <grader/course/git.hpp>
#include <grader/course/mutants/kill_matrix.hpp>
#include <grader/course/mutants/mutant_file.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/course/verdict.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>
#include <set>

namespace grader {

namespace {

namespace fs = std::filesystem;
using Json = nlohmann::json;

constexpr int mutants_min = 3;

struct Counts {
  int mutants = 0;
  int killed_by_public = 0;
  int alternates = 0;
};

std::vector<fs::path> folders_in(const fs::path& folder) {
  std::vector<fs::path> folders;
  if (!fs::is_directory(folder)) return folders;
  for (const auto& item : fs::directory_iterator(folder))
    if (item.is_directory()) folders.push_back(item.path());
  std::sort(folders.begin(), folders.end());
  return folders;
}

std::string text_in(const Json& note, const char* key) {
  const auto found = note.find(key);
  return found != note.end() && found->is_string() ? found->get<std::string>() : "";
}

// The note of an alternate; null, with a finding, if there is no good one.
Json note_of(const Course& course, const fs::path& folder, CheckReport& report) {
  const std::string place = fs::relative(folder, course.root).generic_string() + "/note.json";
  if (!fs::exists(course.root / place)) {
    report.add(place, say("check.no-note"));
    return nullptr;
  }
  const Json note = Json::parse(read_text(course.root / place), nullptr, false);
  if (!note.is_object()) {
    report.add(place, say("check.bad-note"));
    return nullptr;
  }
  if (text_in(note, "id") != folder.filename().string())
    report.add(place, say("check.note-id", folder.filename().string()));
  if (course.task(text_in(note, "task")) == nullptr)
    report.add(place, say("check.note-task", text_in(note, "task")));
  if (text_in(note, "what").empty()) report.add(place, say("check.note-field", "what"));
  return note;
}

void check_killers(const Course& course, const Mutant& mutant, const std::string& place,
                   Counts& counts, CheckReport& report) {
  bool by_public = false;
  for (const std::string& id : mutant.killed_by) {
    const Test* test = course.test(id);
    if (test == nullptr) report.add(place, say("check.killer", id));
    by_public |= test != nullptr && !test->is_hidden;
  }
  if (mutant.killed_by.empty()) report.add(place, say("check.no-killer"));
  ++counts.mutants;
  counts.killed_by_public += by_public ? 1 : 0;
}

void check_mutant(const Course& course, const Mutant& mutant, const std::string& place,
                  std::map<std::string, Counts>& counts, CheckReport& report) {
  const std::string& mode = mutant.mode;
  if (mode != "plain" && mode != "asan" && mode != "tsan" && mode != "explore")
    report.add(place, say("check.mutant-mode", mode));
  if (!verdict_of(mutant.verdict)) report.add(place, say("check.mutant-verdict", mutant.verdict));
  if (course.rule(mutant.rule) == nullptr) report.add(place, say("check.mutant-rule", mutant.rule));
  check_killers(course, mutant, place, counts[mutant.task], report);
}

void check_mutant_file(const Course& course, const fs::path& file,
                       std::map<std::string, Counts>& counts, CheckReport& report) {
  const std::string place = file.lexically_relative(course.root).generic_string();
  const auto [mutant, problem] = read_mutant_file(file);
  if (!problem.empty()) return report.add(place, problem);
  if (has_crlf_hunks(file)) report.add(place, say("mutant.crlf"));
  if (course.task(mutant.task) == nullptr) report.add(place, say("check.note-task", mutant.task));
  check_mutant(course, mutant, place, counts, report);
}

void check_alternate(const Course& course, const fs::path& folder,
                     std::map<std::string, Counts>& counts, CheckReport& report) {
  const Json note = note_of(course, folder, report);
  if (note.is_null()) return;
  ++counts[text_in(note, "task")].alternates;
  const std::string place = fs::relative(folder, course.root).generic_string();
  if (files_under(folder / "src").empty() && !fs::exists(folder / "patch.diff"))
    report.add(place, say("check.alternate-empty"));
  for (const fs::path& file : files_under(folder / "src"))
    if (read_text(file).find("BEGIN SOLUTION") != std::string::npos)
      report.add(fs::relative(file, course.root).generic_string(), say("check.alternate-marker"));
}

void check_task(const Task& task, const Counts& counts, CheckReport& report) {
  if (counts.mutants < mutants_min)
    report.add(task.id, say("check.few-mutants", counts.mutants, mutants_min));
  if (counts.killed_by_public * 3 < counts.mutants * 2)
    report.add(task.id, say("check.hidden-kills", counts.killed_by_public, counts.mutants));
  if (task.is_core && counts.alternates == 0) report.add(task.id, say("check.no-alternate"));
}

// A note and no finding: a teacher's new test makes rows stale, and a stale row does little harm.
void note_stale_rows(const Course& course, CheckReport& report) {
  std::set<std::string> tasks;
  const std::vector<Mutant> mutants = load_mutants(course);
  const TestsByMutant outdated = outdated_tests(course, mutants);
  for (const Mutant& mutant : mutants)
    if (outdated.contains(mutant.id) &&
        fs::exists(matrix_file(course, course.lab_of(*course.task(mutant.task)))))
      tasks.insert(mutant.task);
  std::string words;
  for (const std::string& task : tasks) words += (words.empty() ? "" : " ") + task;
  if (!tasks.empty()) report.notes.push_back(say("matrix.stale", words));
}

// The README rounds its counts down: "over 1,500 wrong solutions".
void check_stated_count(const Course& course, const std::string& things, int count,
                        CheckReport& report) {
  if (!fs::exists(course.root / "README.md")) return;
  const Pattern statement(R"(over\s(\d[\d,]{0,8})\s)" + things);
  for (const auto& found : statement.all(read_text(course.root / "README.md"))) {
    std::string digits = found[1];
    std::erase(digits, ',');
    const int stated = std::stoi(digits);
    if (count <= stated)
      report.add("README.md", say("check.total-differs", found[0], count));
  }
}

}  // namespace

void check_proofs(const Course& course, CheckReport& report) {
  if (!fs::exists(course.root / "grader/mutants")) {
    report.notes.push_back(say("check.no-proofs"));
    return;
  }
  const std::size_t findings_before = report.findings.size();
  Counts total;
  int tests = 0;
  for (const Lab& lab : course.labs) {
    std::map<std::string, Counts> counts;
    for (const fs::path& file : mutant_files(course.root / "grader/mutants" / lab.folder))
      check_mutant_file(course, file, counts, report);
    for (const fs::path& folder : folders_in(course.root / "grader/mutants" / lab.folder))
      report.add(fs::relative(folder, course.root).generic_string(), say("check.mutant-folder"));
    for (const fs::path& folder : folders_in(course.root / "grader/alternates" / lab.folder))
      check_alternate(course, folder, counts, report);
    Counts sum;
    for (const Task& task : lab.tasks) {
      check_task(task, counts[task.id], report);
      sum.mutants += counts[task.id].mutants;
      sum.killed_by_public += counts[task.id].killed_by_public;
      sum.alternates += counts[task.id].alternates;
    }
    report.totals.push_back(
        say("check.total-proofs", lab.id, sum.mutants, sum.killed_by_public, sum.alternates));
    total.mutants += sum.mutants;
    total.alternates += sum.alternates;
    tests += static_cast<int>(lab.tests.size());
  }
  if (report.findings.size() == findings_before) note_stale_rows(course, report);
  check_stated_count(course, "tests", tests, report);
  check_stated_count(course, "wrong", total.mutants, report);
  check_stated_count(course, "other", total.alternates, report);
}

}  // namespace grader
