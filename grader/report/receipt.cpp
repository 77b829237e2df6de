// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/report/receipt.hpp>
#include <grader/report/tally.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

namespace grader {
namespace {

constexpr std::size_t left_out_told_max = 8;

std::string comma_list(const std::vector<std::string>& words) {
  return fmt::format("{}", fmt::join(words, ", "));
}

std::string last_part(const std::string& path) { return path.substr(path.rfind('/') + 1); }

std::string list_of_files(std::vector<std::string> places) {
  std::transform(places.begin(), places.end(), places.begin(), last_part);
  return comma_list(places);
}

// Lists the files that were taken from the submission. A renamed file gets its own line, and the
// other files share one line per folder.
void add_taken(const Receipt& receipt, std::vector<std::string>& lines) {
  std::map<std::string, std::vector<std::string>> by_folder;
  for (const auto& [place, name] : receipt.taken) {
    if (last_part(name) == last_part(place))
      by_folder[name.substr(0, name.rfind('/') + 1)].push_back(place);
    else
      lines.push_back(say("receipt.renamed", name, place));
  }
  for (const auto& [folder, places] : by_folder)
    lines.push_back(folder.empty() ? say("receipt.as-named", list_of_files(places))
                                   : say("receipt.from-folder", folder, list_of_files(places)));
}

}  // namespace

std::string attention_of(const RunResult& run) {
  if (run.mode != "judge") return "";
  const Receipt& receipt = run.receipt;
  if (!receipt.problem.empty()) return receipt.problem;
  const std::vector<const TestResult*> tests = tests_of(run);
  const auto any = [&](const auto& is_so) {
    return std::any_of(tests.begin(), tests.end(), is_so);
  };
  if (any([](const TestResult* test) { return test->verdict == Verdict::refused; }))
    return "refused";
  if (any([](const TestResult* test) { return test->verdict == Verdict::build; }))
    return "does-not-build";
  const auto is_doubted_loss = [&](const TestResult* test) {
    return test->verdict != Verdict::pass && test->verdict != Verdict::skipped &&
           std::count(receipt.doubted.begin(), receipt.doubted.end(), test->task) > 0;
  };
  return any(is_doubted_loss) ? "ambiguous" : "";
}

std::vector<std::string> receipt_lines(const RunResult& run) {
  const Receipt& receipt = run.receipt;
  std::vector<std::string> lines;
  add_taken(receipt, lines);
  if (!receipt.unchanged.empty())
    lines.push_back(say("receipt.unchanged", list_of_files(receipt.unchanged)));
  if (!receipt.missing.empty())
    lines.push_back(say("receipt.missing", list_of_files(receipt.missing)));
  if (!receipt.left_out.empty()) {
    std::vector<std::string> first = receipt.left_out;
    first.resize(std::min(first.size(), left_out_told_max));
    const bool is_all = first.size() == receipt.left_out.size();
    lines.push_back(say("receipt.left-out",
                        is_all ? comma_list(first) : say("receipt.more", comma_list(first))));
  }
  lines.insert(lines.end(), receipt.notes.begin(), receipt.notes.end());
  for (const LabResult& lab : run.labs)
    for (const TaskResult& task : lab.tasks)
      if (!task.own_base.empty())
        lines.push_back(say("receipt.own-base", task.id, comma_list(task.own_base)));
  return lines;
}

std::string receipt_text(const RunResult& run) {
  std::string text;
  for (const std::string& line : receipt_lines(run)) text += line + "\n";
  return text.empty() ? "" : text + "\n";
}

}  // namespace grader
