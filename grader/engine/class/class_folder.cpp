// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_folder.hpp>
#include <grader/engine/class/other_tests.hpp>
#include <grader/engine/class/roster.hpp>
#include <grader/engine/class/worksheet.hpp>
#include <grader/report/printable.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace fs = std::filesystem;
namespace {

fs::path lock_of_results(const fs::path& records) {
  std::error_code error;
  fs::create_directories(records, error);
  if (error)
    throw UsageError(say("class.no-results", records.parent_path().string(), error.message()));
  return records / "results.lock";
}

// An older grader, or --plain, has published a student's row under the name of an entry.
void follow_entries(ClassRows& published, const std::vector<HandedIn>& submissions) {
  for (const HandedIn& one : submissions)
    for (const Upload& upload : one.uploads) {
      const auto old = published.find(key_of_entry(upload.path.filename().string()));
      if (old == published.end() || published.contains(one.key())) continue;
      published[one.key()] = old->second;
      published.erase(old);
    }
}

// The last second that is on time, in the form of HandedIn::time.
std::string deadline_in(const std::string& due) {
  static const Pattern form(R"((\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])))"
                            R"((?:[ T]((?:[01]\d|2[0-3]):[0-5]\d))?)");
  const auto found = form.match(due);
  if (!found) throw UsageError(say("class.bad-due", due));
  return (*found)[1] + " " + ((*found)[2].empty() ? "23:59" : (*found)[2]) + ":59";
}

// The tests that an older grader has last dropped. Before 0.5.0, only the reports told them.
std::set<std::string> dropped_by_older(const Ledger& ledger) {
  const std::string start = "\n" + say("class.dropped", "");
  std::set<std::string> dropped;
  for (const CsvRow& cells : ledger.decisions)
    if (cells.at(0).empty()) dropped.insert(cells.at(2));
  if (!ledger.decisions.empty()) return dropped;
  for (const auto& [key, row] : ledger.rows) {
    const std::size_t at = row.findings.rfind(start);
    if (at == std::string::npos) continue;
    const std::string list = row.findings.substr(at + start.size());
    for (const std::string& test : listed_words(list.substr(0, list.find('\n'))))
      dropped.insert(test);
  }
  return dropped;
}

}  // namespace

ClassFolder::ClassFolder(fs::path folder, const Course& course, const Lab& lab, TermOptions options,
                         std::vector<HandedIn> submissions)
    : folder_(std::move(folder)),
      course_(course),
      lab_(lab),
      options_(std::move(options)),
      submissions_(std::move(submissions)),
      lock_(lock_of_results(records())),
      ledger_(read_ledger(folder_, lab)) {
  if (ledger_.written.empty() && !ledger_.rows.empty()) adopt_older_results();
  follow_entries(ledger_.rows, submissions_);
  plan_.assignment = course.syllabus.named(lab.id);
  place_written_parts();
  if (ledger_.versions.empty())
    for (const std::string& test : dropped_by_older(ledger_))
      add_version(ledger_.versions[test], test, {{"drop", {}, {}}});
  ledger_.decisions.clear();
  const std::string what = options_.what.empty() ? lab.id : options_.what;
  for (const std::string& origin : ledger_.history.origins)
    ledger_.assignment = origin.substr(0, origin.find('#'));
  if (ledger_.assignment.empty())
    ledger_.assignment = in_lower_case(fmt::format("{}", fmt::join(listed_words(what), "+")));
  learners_ = ledger_.rows;
  for (const HandedIn& one : submissions_) learners_[one.key()] = identity_of(one);
  note_filled_lines();  // an older grader has not
  remember_options();
  check_roster();
  mark_late_work();
  UnmergedCells unmerged;  // publish_results() tells them
  const Decisions decisions = read_decisions(unmerged);
  for (HandedIn& one : submissions_)
    if (decisions.of(one.key()).word == "keep") restore_upload(one);
  plan_.again = keys_for(learners_, options_.again);
  plan_.dropped = decisions.dropped();
  plan_.encoding = options_.encoding;
  for (const auto& [key, row] : ledger_.rows) plan_.published.insert(row.submission);
  agreed_ = keys_for(learners_, options_.publish_only);
  if (options_.publishes_all)
    for (const auto& [key, row] : learners_) agreed_.insert(key);
}

// Before 0.3.0 the reports were only in their files, and nothing tells whether those were edited.
void ClassFolder::adopt_older_results() {
  is_of_older_grader_ = true;
  for (const char* name : {"canvas.csv", "moodle.csv", "blackboard.csv"})
    ledger_.written[name] = "";
  for (auto& [key, row] : ledger_.rows) {
    const std::string report = "reports/" + row.report;
    ledger_.written[report] = "";
    if (fs::is_regular_file(folder_ / report))
      row.findings = printable(read_text(folder_ / report));
    if (!row.needs_review()) row.exported.insert(row.grade());
  }
}

void ClassFolder::place_written_parts() {
  if (plan_.assignment == nullptr) return;
  const std::vector<WrittenPart>& parts = plan_.assignment->written;
  WrittenColumns& columns = ledger_.written_columns;
  const bool is_by_position = columns.empty() && !ledger_.rows.empty();
  if (is_by_position) require_older_order(ledger_.rows, parts);
  columns = columns_for_parts(columns, parts);
  written_maxima_ = maxima_of(columns);
  std::vector<std::string> labels = labels_of(columns);
  if (is_by_position && parts.size() > 1)
    for (const WrittenPart& part : parts) labels.push_back(part.file);
  for (std::string& note : column_sentences(written_maxima_, labels))
    notes_.push_back(std::move(note));
}

void ClassFolder::remember_options() {
  if (!options_.platform.empty() && options_.platform != ledger_.platform) {
    ledger_.platform = options_.platform;
    ledger_.column.clear();
    ledger_.worksheet.clear();
  }
  if (!options_.column.empty()) {
    if (ledger_.platform.empty()) throw UsageError(say("class.for-missing"));
    ledger_.column = options_.column;
  }
  if (!options_.due.empty()) ledger_.due = deadline_in(options_.due);
  const std::string heading = import_heading(import_plan());
  if (!options_.roster.empty())
    ledger_.roster = read_table(options_.roster, options_.encoding, roster_headings);
  CsvTable& sheet = ledger_.worksheet;
  if (!options_.worksheet.empty()) {
    if (ledger_.platform != "moodle") throw UsageError(say("class.worksheet-alone"));
    if (!fs::exists(options_.worksheet))
      throw UsageError(say("class.no-worksheet", options_.worksheet));
    sheet = read_worksheet(options_.worksheet, heading, options_.encoding);
  } else if (!sheet.empty()) {
    notes_.push_back(say("class.worksheet-earlier"));
  }
  if (!sheet.empty() && column_in(sheet.front(), heading) == sheet.front().size())
    throw UsageError(say("class.bad-worksheet", heading));
}

void ClassFolder::check_roster() {
  if (ledger_.roster.empty()) return;
  const Attendance found = attendance(ledger_.roster, learners_);
  if (found.present == 0) {
    const std::string sentence = say("class.roster-nobody", learners_.begin()->second.label());
    if (!options_.roster.empty()) throw UsageError(sentence);
    notes_.push_back(sentence);
  } else if (!found.strangers.empty()) {
    notes_.push_back(
        say("class.roster-strangers", fmt::format("{}", fmt::join(found.strangers, "; "))));
  }
}

// Moodle skips a line that is older than its own grade, which an earlier upload may have set.
// Returns the learners who have had two grades or comments in this download of the worksheet.
std::vector<std::string> ClassFolder::note_filled_lines() {
  std::vector<std::string> regraded;
  if (ledger_.platform != "moodle") return regraded;
  const std::string download = key_of_entry(csv_of(ledger_.worksheet));
  for (const auto& [key, row] : ledger_.rows) {
    if (row.needs_review()) continue;
    std::set<std::string>& comments = ledger_.filled[download + "/" + key];
    comments.insert(worksheet_comment(row));
    if (comments.size() > 1) regraded.push_back(row.label());
  }
  std::ranges::sort(regraded);
  return regraded;
}

// A published row may still have a part that the assignment has lost.
std::size_t ClassFolder::written_parts() const {
  std::size_t parts = ledger_.written_columns.size();
  for (const auto& [key, row] : ledger_.rows) parts = std::max(parts, row.written_maxima.size());
  return parts;
}

void ClassFolder::mark_late_work() {
  bool has_times = false;
  for (HandedIn& one : submissions_) {
    has_times = has_times || !one.time.empty();
    if (!written_maxima_.empty() && one.is_typed_late) one.is_late = true;
    if (!ledger_.due.empty() && one.time > ledger_.due) one.is_late = true;
  }
  if (has_times && ledger_.due.empty()) notes_.push_back(say("class.due-missing"));
  if (!has_times && !options_.due.empty()) throw UsageError(say("class.due-useless"));
  if (ledger_.worksheet.empty()) return;
  const Worksheet sheet(ledger_.worksheet, import_heading(import_plan()), learners_);
  for (HandedIn& one : submissions_) sheet.mark(one);
}

// A later download no longer has the published upload, but corrections must still reach it.
void ClassFolder::restore_upload(HandedIn& submission) const {
  if (!ledger_.rows.contains(submission.key())) return;
  const ClassRow& row = ledger_.rows.at(submission.key());
  const fs::path stored = records() / "uploads" / row.submission;
  const bool has_code = !lab_.tests.empty();
  if (has_code && !fs::is_directory(stored)) return;
  if (has_code) submission.uploads = {{"", stored}};
  submission.superseded.clear();
  submission.is_late = row.is_late;
  submission.time = row.time;
  submission.stamp = row.stamp;
  const bool is_found_again =
      row.review == "does-not-build" || row.review == "refused" || row.review == other_tests_review;
  submission.doubt = is_found_again ? "" : row.review;
}

Decisions ClassFolder::read_decisions(UnmergedCells& unmerged) const {
  Decisions decisions(folder_ / "decisions.csv", lab_, learners_, options_.encoding,
                      written_parts());
  decisions.names_assignment(ledger_.assignment);
  if (!options_.merge.empty()) {
    if (!fs::exists(options_.merge)) throw UsageError(say("class.merge-absent", options_.merge));
    const Decisions copy(options_.merge, lab_, learners_, options_.encoding, written_parts());
    unmerged = merge_copy(copy, ledger_, decisions);
  }
  for (const std::string& key : keys_for(learners_, options_.reviewed)) decisions.accept(key);
  for (const CsvRow& tests : read_csv(options_.drop))
    for (const std::string& test : tests) decisions.drop(without_margins(test));
  return decisions;
}

ImportPlan ClassFolder::import_plan() const {
  return {ledger_.platform, options_.what, ledger_.column, ledger_.worksheet};
}

}  // namespace grader
