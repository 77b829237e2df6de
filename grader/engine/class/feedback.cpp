// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/feedback.hpp>
#include <grader/engine/package/pack.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/receipt.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace {

// Returns the bytes of a zip of these files. `scratch` is a folder that this function may replace.
std::string zip_of(const std::map<std::string, std::string>& files,
                   const std::filesystem::path& scratch) {
  std::filesystem::remove_all(scratch);
  std::filesystem::create_directories(scratch / "files");
  std::vector<std::string> names;
  for (const auto& [name, text] : files) {
    write_text(scratch / "files" / name, text);
    names.push_back(name);
  }
  pack(scratch / "files", names, std::filesystem::absolute(scratch / "packed.zip"),
       Archive::undated_zip);
  std::string bytes = read_text(scratch / "packed.zip");
  std::filesystem::remove_all(scratch);
  return bytes;
}

// The learner's name, made safe for a feedback file's name. Canvas and Moodle split that name at
// underscores, and Canvas takes the first number as the user's id. The report for "team_2" must not
// go to user 2.
std::string addressee(const ClassRow& row) {
  constexpr std::size_t name_bytes_max = 100;
  std::string name = cut_bytes(row.name, name_bytes_max);
  std::replace_if(
      name.begin(), name.end(), [](char c) { return c == '_' || c == '/' || c == '\\'; }, '-');
  const bool is_number = name.find_first_not_of("0123456789") == std::string::npos;
  return is_number || name.starts_with('.') ? "learner" + name : name;
}

}  // namespace

std::string findings_of(const Course& course, RunResult run, const std::set<std::string>& dropped) {
  if (run.labs.empty()) return receipt_text(run);  // the assignment has no task
  // Remove withheld hints here: the verdicts may have been stored before the hints were withheld.
  for (LabResult& lab : run.labs)
    for (TaskResult& task : lab.tasks)
      for (TestResult& test : task.tests)
        if (course.syllabus.without_hints.contains(task.id)) test.misconception.clear();
  ReportOptions options;
  options.is_plain = true;
  std::string text = write_report(Format::text, run, course, options);
  // Durations are not stored with the verdicts, so this line would show zeros. It is removed.
  const std::string no_times = say("report.time", "0.0", "0.0") + "\n";
  if (const std::size_t at = text.rfind(no_times); at != std::string::npos)
    text.erase(at, no_times.size());
  if (dropped.empty()) return text;
  return text + say("class.dropped", fmt::format("{}", fmt::join(dropped, ", "))) + "\n";
}

std::string learner_report(const ClassRow& row) {
  std::string text = say("class.report-for", row.label()) + "\n";
  text += row.needs_review() ? say("class.report-open", review_words(row))
                             : say("class.report-grade", row.grade(), row.max);
  if (!row.decision.score.empty()) text += " " + say("class.report-overridden");
  if (!row.written_max.empty() && !row.needs_review() && row.decision.score.empty())
    text += "\n" + say("class.report-written", row.written_points(), row.written_max);
  if (row.written_parts().size() > 1 && !row.needs_review() && row.decision.score.empty())
    for (const std::size_t part : row.written_parts())
      text += "\n  " + say("class.written-part", row.part_name(part),
                           row.decision.written_for(part), row.written_maxima[part]);
  if (row.is_late) text += "\n" + say("class.report-late");
  if (row.decision.word == "keep") text += "\n" + say("class.report-kept");
  if (!row.decision.remark.empty()) text += "\n" + say("class.report-remark", row.decision.remark);
  return text + "\n\n" + row.findings;
}

std::string feedback_zip(const GradedRows& rows, const std::filesystem::path& scratch) {
  std::map<std::string, std::string> files;
  for (const ClassRow* row : rows) {
    if (row->reply_to.empty()) continue;
    const std::string report = learner_report(*row);
    files[addressee(*row) + row->reply_to] =
        row->reply_to.ends_with(".zip") ? zip_of({{"report.txt", report}}, scratch) : report;
  }
  return zip_of(files, scratch);
}

}  // namespace grader
