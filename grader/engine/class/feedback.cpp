// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/sha256.hpp>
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

std::string learner_report(const ClassRow& row, const Scale& scale) {
  const Grade& grade = row.grade;
  std::string text = say("class.report-for", row.label()) + "\n";
  text += row.waits() ? say("class.report-open", row.reason_words())
                      : say("class.report-grade", row.points(), scale.max().text());
  if (!row.waits() && grade.score) text += " " + say("class.report-overridden");
  for (std::size_t part = 0; part < scale.parts.size() && !row.waits() && !grade.score; ++part)
    text += "\n" + say("class.report-written", scale.parts[part].file,
                       text_or_blank(grade.parts[part]), scale.parts[part].max.text());
  if (!row.waits() && grade.adjust)
    text += "\n" + say("class.report-adjusted", grade.adjust->text());
  if (row.upload.is_late) text += "\n" + say("class.report-late");
  if (!row.waits() && row.is_in_download && !row.upload.is_in_download)
    text += "\n" + say("class.report-kept");
  if (!grade.remark.empty()) text += "\n" + say("class.report-remark", grade.remark);
  return text + "\n\n" + row.assessment->findings;
}

// Packing takes a process, so the zip of each report is kept until that report changes.
std::string feedback_zip(const GradedRows& rows, const Scale& scale,
                         const std::filesystem::path& cache) {
  std::map<std::string, std::string> files;
  std::set<std::filesystem::path> used;
  for (const ClassRow* row : rows) {
    if (row->reply_to.empty()) continue;
    std::string& file = files[addressee(*row) + row->reply_to] = learner_report(*row, scale);
    if (!row->reply_to.ends_with(".zip")) continue;
    Sha256 hash;
    hash.add(file);
    const std::filesystem::path kept = *used.insert(cache / (hash.hex() + ".zip")).first;
    if (!has_content(kept)) write_text(kept, zip_of({{"report.txt", file}}, cache / "packing"));
    file = read_text(kept);
  }
  for (const std::filesystem::path& kept : files_under(cache))
    if (!used.contains(kept)) std::filesystem::remove(kept);
  return zip_of(files, cache / "packing");
}

}  // namespace grader
