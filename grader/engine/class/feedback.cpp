// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/feedback.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/receipt.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>

namespace grader {
namespace {

std::uint32_t zip_checksum(const std::string& bytes) {
  constexpr std::uint32_t polynomial = 0xEDB88320;  // CRC-32
  std::uint32_t sum = ~0U;
  for (const char byte : bytes) {
    sum ^= static_cast<unsigned char>(byte);
    for (int bit = 0; bit < 8; ++bit) sum = (sum >> 1U) ^ ((sum & 1U) * polynomial);
  }
  return ~sum;
}

std::string zip_u16(std::size_t value) {
  return {static_cast<char>(value), static_cast<char>(value >> 8U)};
}
std::string zip_u32(std::size_t value) { return zip_u16(value) + zip_u16(value >> 16U); }

// Writes an uncompressed zip file (PKWARE's APPNOTE, section 4.3). An external archiver would add
// timestamps, and the output would no longer be reproducible.
std::string stored_zip(const std::map<std::string, std::string>& files) {
  const std::string version = zip_u16(20);
  const std::string utf8_and_stored = zip_u16(0x800) + zip_u16(0);
  const std::string start_of_1980 = zip_u16(0) + zip_u16(0x21);
  const std::string no_attributes(10, '\0');
  std::string entries;
  std::string directory;
  for (const auto& [name, text] : files) {
    std::string head = version + utf8_and_stored + start_of_1980 + zip_u32(zip_checksum(text));
    head += zip_u32(text.size()) + zip_u32(text.size()) + zip_u16(name.size()) + zip_u16(0);
    directory += "PK\1\2" + version + head + no_attributes + zip_u32(entries.size()) + name;
    entries += "PK\3\4" + head + name + text;
  }
  const std::string counts = zip_u32(0) + zip_u16(files.size()) + zip_u16(files.size());
  return entries + directory + "PK\5\6" + counts + zip_u32(directory.size()) +
         zip_u32(entries.size()) + zip_u16(0);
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

std::string feedback_zip(const GradedRows& rows) {
  std::map<std::string, std::string> files;
  for (const ClassRow* row : rows) {
    if (row->reply_to.empty()) continue;
    const std::string report = learner_report(*row);
    files[addressee(*row) + row->reply_to] =
        row->reply_to.ends_with(".zip") ? stored_zip({{"report.txt", report}}) : report;
  }
  return stored_zip(files);
}

}  // namespace grader
