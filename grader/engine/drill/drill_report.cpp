// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/drill/drill_report.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/git.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>

namespace grader {
namespace {

// Counts the caught bugs per header. This tells the learner which header's contract to read again.
std::string catches_by_file(const KnownBugs& bugs, const DrillResult& result) {
  struct Catches {
    int caught = 0;
    int known = 0;
  };
  std::map<std::string, Catches> by_file;
  std::size_t width = 0;
  for (const Mutant& bug : bugs.all()) {
    const std::string name = std::filesystem::path(files_of(bug.patch).at(0)).filename().string();
    ++by_file[name].known;
    if (std::ranges::count(result.survivors, bug.id, &Mutant::id) == 0) ++by_file[name].caught;
    width = std::max(width, name.size());
  }
  if (by_file.size() < 2) return "";
  std::string text;
  for (const auto& [name, catches] : by_file)
    text += fmt::format("  {:<{}}  {:>2}/{}\n", name, width, catches.caught, catches.known);
  return text;
}

}  // namespace

std::string drill_text(const Task& task, const KnownBugs& bugs, const DrillResult& result) {
  std::string text;
  for (const Rejection& rejection : result.rejections) text += rejection.text + "\n";
  if (result.tests_counted == 0) return text + say("drill.none-counts", task.id) + "\n";
  for (const std::string& file : result.unshared_files)
    text += one_line(say("drill.unshared", file)) + "\n\n";
  const std::size_t known = bugs.all().size();
  text += say("drill.score", task.id, known - result.survivors.size(), known) + "\n";
  text += catches_by_file(bugs, result);
  if (bugs.left_out() > 0) text += say("drill.left-out", bugs.left_out()) + "\n";
  return text;
}

std::string reveal_survivor(const Course& course, const Task& task, const DrillResult& result) {
  const std::filesystem::path file = drill_file(course, task, ".revealed");
  const std::string last = has_content(file) ? read_text(file) : "";
  auto next = std::ranges::upper_bound(result.survivors, last, {}, &Mutant::id);
  if (next == result.survivors.end()) next = result.survivors.begin();
  write_text(file, next->id);
  return say("drill.revealed", translated(next->what)) + "\n";
}

}  // namespace grader
