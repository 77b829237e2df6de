// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/next_steps.hpp>
#include <grader/report/printable.hpp>

#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace {

std::string rows_text(const std::set<SheetRow>& rows) {
  std::vector<std::string> texts;
  for (const SheetRow& row : rows) texts.push_back(row.text());
  return fmt::format("{}", fmt::join(texts, say("class.and")));
}

// With a space before it. Empty if the learner has never had a grade.
std::string earlier_grade(const ClassResults& results, const ClassRow& row) {
  const std::string exported = results.log.last(Logged::exported, row.key);
  const auto shown = results.platform_grades.find(row.key);
  if (shown != results.platform_grades.end() &&
      hundredths_in(shown->second) != hundredths_in(exported))
    return " " + say("class.platform-showed", one_line(shown->second)) +
           (exported.empty() ? "" : " " + say("class.platform-may-show", exported));
  if (!exported.empty()) return " " + say("class.platform-may-show", exported);
  const std::string last = results.log.last(Logged::grade, row.key);
  return last.empty() || !row.waits() ? "" : " " + say("class.last-grade", last);
}

// "decisions-2.csv, row 2 (in this download, late, tests 30)"
std::string upload_words(const ClassResults& results, const ClassRow& row, const TermUpload& upload,
                         bool has_others) {
  std::vector<std::string> facts;
  if (has_others)
    facts.push_back(say(upload.is_in_download ? "class.is-present" : "class.is-not-present"));
  const std::string& last =
      std::ranges::max_element(results.term.uploads.at(row.key), {}, &TermUpload::order)->order;
  if (has_others && !upload.order.empty() && upload.order < last)
    facts.push_back(say("class.is-older"));
  if (upload.is_late) facts.push_back(say("class.review-late"));
  if (!upload.review.empty()) facts.push_back(say("class.review-" + upload.review));
  if (upload.tested && results.term.scale.tests > Hundredths())
    facts.push_back(say("class.from-tests", upload.tested->text()));
  const UploadEntries& typed = entries_of(results.entries.uploads, upload.stamp);
  for (const auto& [score, rows] : typed.score) facts.push_back("score " + score.text());
  for (const auto& [adjust, rows] : typed.adjust) facts.push_back("adjust " + adjust.text());
  const std::string place = row_to_fill(results.entries, upload.stamp, "decision").text();
  return facts.empty() ? place : fmt::format("{} ({})", place, fmt::join(facts, ", "));
}

std::string missing_points(const ClassResults& results, const ClassRow& row) {
  std::map<SheetRow, std::vector<std::string>> files;
  for (std::size_t part = 0; part < row.grade.parts.size(); ++part) {
    const std::string& file = results.term.scale.parts[part].file;
    if (!row.grade.parts[part])
      files[row_to_fill(results.entries, row.grade.upload, file)].push_back(file);
  }
  std::vector<std::string> cells;
  for (const auto& [place, names] : files)
    cells.push_back(fmt::format("{} ({})", place.text(), fmt::join(names, ", ")));
  return fmt::format("{}", fmt::join(cells, "; "));
}

std::string what_waits(const ClassResults& results, const ClassRow& row) {
  const Grade& grade = row.grade;
  if (grade.waiting == WaitReason::written_points) return missing_points(results, row);
  std::vector<std::string> parts;
  for (const TermUpload& upload : results.term.uploads.at(row.key)) {
    const Typed<Decision>& typed = entries_of(results.entries.uploads, upload.stamp).decision;
    if (grade.waiting == WaitReason::told_to_wait && typed.contains(Decision::wait))
      parts.push_back(rows_text(typed.at(Decision::wait)));
  }
  for (const auto& [value, rows] : grade.conflict)
    parts.push_back(say("class.value-in", grade.conflict_column, value, rows_text(rows)));
  if (parts.empty()) {
    const bool names_others =
        grade.waiting == WaitReason::which_upload || grade.waiting == WaitReason::earlier_entry;
    parts.push_back(upload_words(results, row, row.upload, names_others));
    for (const std::string& stamp : names_others ? grade.others : std::vector<std::string>())
      parts.push_back(upload_words(results, row, results.upload(row, stamp), true));
  }
  return fmt::format("{}", fmt::join(parts, "; "));
}

void add_list(StepLists& lists, const char* heading, std::vector<ListedStep> steps) {
  if (!steps.empty()) lists.push_back({say(heading, steps.size()), std::move(steps)});
}

std::vector<ListedStep> left_out_steps(
    const ClassResults& results,
    const std::vector<std::pair<const ClassRow*, std::string>>& sentences, bool tells_earlier) {
  std::vector<ListedStep> steps;
  for (const auto& [row, sentence] : sentences)
    steps.push_back({sentence + (tells_earlier ? earlier_grade(results, *row) : ""),
                     report_address("reports/", *row)});
  return steps;
}

// Returns the id of the sentence that says why the cell does not count, or null if it counts.
const char* why_uncounted(const ClassResults& results, const ClassRow& row,
                          const FilledCell& cell) {
  const WaitReason waiting = row.grade.waiting;
  if (cell.column == "decision" || waiting == WaitReason::conflict ||
      waiting == WaitReason::which_upload)
    return nullptr;
  if (waiting == WaitReason::all_ignored) return "class.uncounted-upload";
  const std::vector<ScalePart>& parts = results.term.scale.parts;
  const auto part = static_cast<std::size_t>(
      std::ranges::find(parts, cell.column, &ScalePart::file) - parts.begin());
  if (part == parts.size())
    return cell.subject == row.grade.upload ? nullptr : "class.uncounted-upload";
  if (results.upload(row, cell.subject).answers[part] != row.upload.answers[part])
    return "class.uncounted-answer";
  return row.grade.score ? "class.uncounted-score" : nullptr;
}

std::vector<ListedStep> uncounted_entries(const ClassResults& results) {
  constexpr std::size_t text_bytes_max = 40;
  std::multimap<std::string, const FilledCell*> cells;
  for (const FilledCell& cell : results.entries.cells) cells.emplace(cell.learner, &cell);
  std::vector<ListedStep> steps;
  for (const std::string& sentence : results.entries.unread) steps.push_back({sentence});
  for (const ClassRow& row : results.rows) {
    for (auto [at, end] = cells.equal_range(row.key); at != end; ++at) {
      const FilledCell& cell = *at->second;
      const char* const why = why_uncounted(results, row, cell);
      if (why == nullptr) continue;
      steps.push_back(
          {say(why, row.label(), cell.column, cut_bytes(one_line(cell.text), text_bytes_max),
               cell.place.text(), row_to_fill(results.entries, row.grade.upload, "score").text())});
    }
  }
  return steps;
}

// A teacher may have typed a zero or a penalty into the learner's other row by mistake.
std::vector<ListedStep> entries_on_other_uploads(const ClassResults& results) {
  std::vector<ListedStep> steps;
  for (const ClassRow& row : results.rows) {
    if (row.waits() || !row.is_in_download) continue;
    for (const std::string& stamp : row.grade.others) {
      const UploadEntries& typed = entries_of(results.entries.uploads, stamp);
      const bool is_repeated =
          (typed.score.empty() || (row.grade.score && typed.score.contains(*row.grade.score))) &&
          (typed.adjust.empty() || (row.grade.adjust && typed.adjust.contains(*row.grade.adjust)));
      if (is_repeated) continue;
      steps.push_back({say("class.other-row", row.label(), row.points(),
                           upload_words(results, row, row.upload, false),
                           upload_words(results, row, results.upload(row, stamp), false)),
                       report_address("reports/", row)});
    }
  }
  return steps;
}

std::optional<Hundredths> points_without_score(const ClassRow& row) {
  std::optional<Hundredths> sum = row.upload.tested;
  for (const std::optional<Hundredths>& points : row.grade.parts)
    if (sum) sum = *sum + points.value_or(Hundredths());
  return sum;
}

std::vector<ListedStep> doubtful_entries(const ClassResults& results) {
  std::vector<ListedStep> steps;
  for (const ClassRow& row : results.rows) {
    const Grade& grade = row.grade;
    if (const std::optional<Hundredths> earned = points_without_score(row);
        !row.waits() && earned && grade.score > Hundredths() && grade.score < earned)
      steps.push_back(
          {say("class.check-lower", row.label(), grade.score->text(),
               row_to_fill(results.entries, grade.upload, "score").text(), earned->text())});
    if (row.waits() || !grade.adjust || grade.adjust->amount == Hundredths()) continue;
    const Adjustment& adjust = *grade.adjust;
    const std::set<SheetRow>& rows = results.entries.uploads.at(grade.upload).adjust.at(adjust);
    const std::string place = rows_text(rows);
    if (rows.size() > 1)
      steps.push_back({say("class.check-twice", row.label(), adjust.text(), place)});
    if (grade.score)
      steps.push_back({say("class.check-both", row.label(), grade.score->text(), adjust.text(),
                           place, row.points())});
    else if (!adjust.is_percentage && std::abs(adjust.amount.count) < Hundredths::of(1).count)
      steps.push_back({say("class.check-small", row.label(), adjust.text(), place)});
    else if (adjust.amount > Hundredths())
      steps.push_back({say("class.check-bonus", row.label(), adjust.text(), place)});
  }
  return steps;
}

}  // namespace

StepLists steps_to_take(const ClassResults& results, const GradeImport& grades) {
  StepLists lists;
  for (const auto& [waiting, heading] : std::initializer_list<std::pair<WaitReason, const char*>>{
           {WaitReason::grader_failed, "class.do-fault"},
           {WaitReason::conflict, "class.do-conflict"},
           {WaitReason::told_to_wait, "class.do-wait"},
           {WaitReason::which_upload, "class.do-choose"},
           {WaitReason::earlier_entry, "class.do-new-upload"},
           {WaitReason::late, "class.do-late"},
           {WaitReason::review, "class.do-review"},
           {WaitReason::written_points, "class.do-points"}}) {
    const bool is_reading = waiting == WaitReason::written_points;
    std::vector<ListedStep> steps;
    std::set<std::string> corrected;
    for (const ClassRow& row : results.rows) {
      if (row.grade.waiting != waiting || !row.is_in_download) continue;
      const std::string earlier = earlier_grade(results, row);
      steps.push_back(
          {fmt::format("{}: {}.{}", row.label(), what_waits(results, row), earlier),
           is_reading ? "answers.html#" + row.grade.upload : report_address("reports/", row),
           is_reading && earlier.empty()});
      if (row.reason() == "other-tests")
        std::ranges::copy(row.assessment->with_other_tests,
                          std::inserter(corrected, corrected.end()));
    }
    add_list(lists, heading, std::move(steps));
    if (!corrected.empty())
      lists.back().heading += " " + say("class.do-other-tests", fmt::join(corrected, ", "));
  }
  add_list(lists, "class.do-other-row", entries_on_other_uploads(results));
  add_list(lists, "class.do-graded-there", left_out_steps(results, grades.graded_there, false));
  add_list(lists, "class.do-left-out", left_out_steps(results, grades.left_out, true));
  add_list(lists, "class.do-replaced", left_out_steps(results, grades.replaced, false));
  return lists;
}

StepLists things_to_know(const ClassResults& results, const std::vector<std::string>& absent) {
  std::vector<ListedStep> missing;
  std::vector<ListedStep> ignored;
  for (const ClassRow& row : results.rows) {
    const std::string link = report_address("reports/", row);
    if (!row.is_in_download) {
      const std::string state =
          row.waits() ? say("class.no-grade", row.reason_words(), what_waits(results, row))
                      : say("class.has-grade", row.points());
      missing.push_back({row.label() + ": " + state + earlier_grade(results, row), link});
    }
    for (const TermUpload& upload : results.term.uploads.at(row.key)) {
      if (!upload.is_in_download || !entries_of(results.entries.uploads, upload.stamp).is_ignored())
        continue;
      const std::string place = row_to_fill(results.entries, upload.stamp, "decision").text();
      const bool is_all = row.grade.waiting == WaitReason::all_ignored;
      ignored.push_back(
          {say(is_all ? "class.ignored-all" : "class.ignored-one", row.label(), place) +
               (is_all ? earlier_grade(results, row) : ""),
           link});
    }
  }
  std::vector<ListedStep> rulings;
  for (const auto& [test, rows] : results.rulings.dropped)
    rulings.push_back({say("class.ruling-drop", test, rows_text(rows))});
  for (const auto& [task, rows] : results.rulings.accepted)
    rulings.push_back({say("class.ruling-accept", task, rows_text(rows))});
  std::vector<ListedStep> without_upload;
  for (const std::string& name : absent) without_upload.push_back({name});
  StepLists lists;
  add_list(lists, "class.know-rulings", std::move(rulings));
  add_list(lists, "class.absent-count", std::move(without_upload));
  add_list(lists, "class.know-missing", std::move(missing));
  add_list(lists, "class.know-ignored", std::move(ignored));
  add_list(lists, "class.know-uncounted", uncounted_entries(results));
  add_list(lists, "class.know-check", doubtful_entries(results));
  return lists;
}

}  // namespace grader
