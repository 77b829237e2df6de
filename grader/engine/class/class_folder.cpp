// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/class/class_folder.hpp>
#include <grader/engine/class/class_sheet.hpp>
#include <grader/report/report.hpp>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr const char* published_rows = "records/published.json";

std::string report_for(const Course& course, const RunResult& run) {
  ReportOptions options;
  options.is_plain = true;
  return write_report(Format::text, run, course, options);
}

// An older grader, or --plain, has published a student's row under the name of an entry.
void follow_entries(ClassRows& published, const std::vector<JudgedHandedIn>& judged) {
  for (const JudgedHandedIn& one : judged)
    for (const Upload& upload : one.from.uploads) {
      const auto old = published.find(key_of_entry(upload.path.filename().string()));
      if (old == published.end() || published.contains(one.from.key())) continue;
      published[one.from.key()] = old->second;
      published.erase(old);
    }
}

}  // namespace

fs::path records_in(const fs::path& folder, const Lab& lab) {
  read_rows(folder / published_rows, lab);
  return folder / "records";
}

Publication publish_in(const fs::path& folder, const Course& course, const Lab& lab,
                       const std::vector<JudgedHandedIn>& judged, bool is_agreed) {
  const fs::path published = folder / published_rows;
  const fs::path reports = folder / "reports";
  ClassRows old = read_rows(published, lab);
  follow_entries(old, judged);
  ClassRows rows;
  for (const JudgedHandedIn& one : judged) rows[one.from.key()] = row_of(one);
  Publication now = publish(old, rows, is_agreed);
  for (const JudgedHandedIn& one : judged)
    if (const std::string key = one.from.key(); !now.held.contains(key))
      write_text(reports / now.rows.at(key).report, report_for(course, one.judgement.run));
  write_rows(published, lab, now.rows);
  write_text(folder / "results.csv", class_csv(now.rows));
  write_text(folder / "index.html", class_page(course, lab, now.rows));
  std::set<std::string> linked;
  for (const auto& [key, row] : now.rows) linked.insert(row.report);
  for (const auto& [key, row] : old)
    if (!linked.contains(row.report)) fs::remove(reports / row.report);
  return now;
}

}  // namespace grader
