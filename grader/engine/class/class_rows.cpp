// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_rows.hpp>
#include <grader/engine/class/csv.hpp>
#include <grader/engine/class/other_tests.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/receipt.hpp>
#include <grader/report/tally.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace grader {
namespace {

constexpr std::size_t note_bytes_max = 300;
constexpr std::size_t report_name_bytes_max = 200;

// A refusal says more than a compiler, which may stumble over what was refused.
std::string note_of(const std::vector<const TestResult*>& tests) {
  for (const Verdict verdict : {Verdict::grader_error, Verdict::refused, Verdict::build})
    for (const TestResult* test : tests)
      if (test->verdict == verdict) return cut_bytes(one_line(test->message), note_bytes_max);
  return "";
}

// The learner had no way to see this, and the fault may be the test's.
bool fails_only_hidden_build(const TaskResult& task) {
  bool is_unbuilt = false;
  for (const TestResult& test : task.tests) {
    if (test.visibility == Visibility::hidden)
      is_unbuilt |= test.verdict == Verdict::build;
    else if (test.verdict != Verdict::pass && test.verdict != Verdict::skipped)
      return false;
  }
  return is_unbuilt;
}

std::string file_name_of(const std::string& path) { return path.substr(path.rfind('/') + 1); }

// An assignment may have tasks of several.
LabResult sum_of_labs(const RunResult& run) {
  LabResult sum;
  for (const LabResult& lab : run.labs) {
    sum.score += lab.score;
    sum.max += lab.max;
    sum.bonus += lab.bonus;
    sum.tasks.insert(sum.tasks.end(), lab.tasks.begin(), lab.tasks.end());
  }
  return sum;
}

Points exact_points(const std::string& text) { return {std::llround(std::stod(text) * 100), 100}; }

// What a teacher would not expect. The learner's report has the whole receipt.
std::string remarks_on(const JudgedHandedIn& judged) {
  const RunResult& run = judged.judgement.run;
  std::vector<std::string> remarks = {note_of(tests_of(run))};
  for (const std::string& note : run.receipt.notes)
    if (!has(remarks.front(), note)) remarks.push_back(cut_bytes(note, note_bytes_max));
  const LabResult all = sum_of_labs(run);
  for (const TaskResult& task : all.tasks)
    if (fails_only_hidden_build(task)) remarks.push_back(say("class.hidden-build", task.id));
  for (const auto& [place, name] : run.receipt.taken)
    if (file_name_of(place) != file_name_of(name))
      remarks.push_back(say("class.taken-for", name, file_name_of(place)));
  for (const TaskResult& task : all.tasks)
    if (!task.own_base.empty())
      remarks.push_back(
          say("receipt.own-base", task.id, fmt::format("{}", fmt::join(task.own_base, ", "))));
  std::vector<std::string> missing;
  for (const std::string& place : run.receipt.missing) missing.push_back(file_name_of(place));
  if (!missing.empty() && !run.receipt.taken.empty())
    remarks.push_back(say("class.missing", fmt::format("{}", fmt::join(missing, ", "))));
  if (const auto& older = judged.from.superseded; !older.empty())
    remarks.push_back(say("class.superseded", fmt::format("{}", fmt::join(older, ", "))));
  std::erase(remarks, "");
  for (std::size_t i = 0; i + 1 < remarks.size(); ++i)
    if (!remarks[i].ends_with('.')) remarks[i] += '.';  // a compiler's words have no full stop
  return one_line(printable(fmt::format("{}", fmt::join(remarks, " "))));
}

// A last attempt that lacks files may have been meant to add to the one before.
std::string review_of(const JudgedHandedIn& judged) {
  const RunResult& run = judged.judgement.run;
  if (std::string attention = attention_of(run); !attention.empty()) return attention;
  const bool is_partial = !judged.from.superseded.empty() && !run.receipt.missing.empty();
  if (is_partial) return "ambiguous";
  const bool has_other_tests = judged.from.doubt.empty() && !judged.with_other_tests.empty();
  return has_other_tests ? other_tests_review : judged.from.doubt;
}

// Two names that print alike are still two.
std::string report_of(const HandedIn& submission, const ClassRow& row) {
  const std::string id = submission.id.empty() ? "" : "_" + submission.id;
  std::string part = cut_bytes(row.name + one_line(printable(id)), report_name_bytes_max);
  std::replace(part.begin(), part.end(), '/', '_');
  return part == submission.name + id ? part + ".txt" : part + "-" + submission.key() + ".txt";
}

}  // namespace

std::string Decision::written_for(std::size_t part) const {
  return part < written.size() ? written[part] : "";
}

std::string Decision::cell(std::size_t column) const {
  if (column >= written_column) return written_for(column - written_column);
  return column == word_column ? word : column == score_column ? score : remark;
}

void Decision::set_cell(std::size_t column, const std::string& text) {
  if (column < written_column) {
    (column == word_column ? word : column == score_column ? score : remark) = text;
    return;
  }
  written.resize(std::max(written.size(), column - written_column + 1));
  written[column - written_column] = text;
  while (!written.empty() && written.back().empty()) written.pop_back();
}

bool ClassRow::is_provisional() const {
  return decision.score.empty() && (score.empty() || (!review.empty() && !decision.settles()));
}

std::string ClassRow::grade() const {
  if (!decision.score.empty()) return decision.score;
  if (is_provisional() || is_unsettled) return "";
  if (written_max.empty()) return score;
  if (written_points().empty()) return "";
  return (exact_points(score) += exact_points(written_points())).text();
}

std::vector<std::size_t> ClassRow::written_parts() const {
  std::vector<std::size_t> parts;
  for (std::size_t part = 0; part < written_maxima.size(); ++part)
    if (written_maxima[part] > 0) parts.push_back(part);
  return parts;
}

int ClassRow::written_max_of(std::size_t part) const {
  return part < written_maxima.size() ? written_maxima[part] : 0;
}

std::string ClassRow::part_name(std::size_t part) const {
  return part < written_labels.size() ? written_labels[part] : std::to_string(part + 1);
}

std::string ClassRow::written_points() const {
  Points sum;
  for (const std::size_t part : written_parts()) {
    if (decision.written_for(part).empty()) return "";
    sum += exact_points(decision.written_for(part));
  }
  return written_maxima.empty() ? "" : sum.text();
}

bool ClassRow::waits_for_points() const {
  return !written_max.empty() && written_points().empty() && decision.score.empty();
}

std::string ClassRow::reason() const {
  if (score.empty()) return "grader-error";
  if (is_provisional()) return review;
  return is_unsettled && !waits_for_points() ? "held" : "written";
}

ClassRow identity_of(const HandedIn& submission) {
  ClassRow row;
  row.name = one_line(printable(submission.name));
  row.platform = submission.platform;
  row.id = one_line(printable(submission.id));
  row.is_importable = submission.is_importable;
  row.is_late = submission.is_late;
  row.time = submission.time;
  row.reply_to = submission.reply_to;
  row.report = report_of(submission, row);
  return row;
}

std::string max_of(const RunResult& run, const std::vector<int>& written_maxima) {
  const int written_max = std::accumulate(written_maxima.begin(), written_maxima.end(), 0);
  return (sum_of_labs(run).max += Points(written_max)).text();
}

ClassRow row_of(const JudgedHandedIn& judged, const std::vector<int>& written_maxima) {
  const LabResult lab = sum_of_labs(judged.judgement.run);
  ClassRow row = identity_of(judged.from);
  row.submission = judged.judgement.submission;
  row.stamp = judged.stamp;
  row.hints = judged.judgement.hints;
  row.note = remarks_on(judged);
  if (!written_maxima.empty()) {
    row.written_max = max_of({}, written_maxima);
    row.written_maxima = written_maxima;
    row.files = judged.written;
  }
  for (const TestResult* test : tests_of(judged.judgement.run)) {
    row.verdicts[test->id] = to_string(test->verdict);
    if (judged.judgement.hidden_failures.contains(test->id))
      row.hidden_failures += judged.judgement.hidden_failures.at(test->id);
    if (test->verdict == Verdict::grader_error) return row;  // no score is better than a wrong one
  }
  row.review = review_of(judged);
  row.score = lab.score.text();
  row.max = max_of(judged.judgement.run, written_maxima);
  row.bonus = lab.bonus.text();
  for (const TaskResult& task : lab.tasks)
    row.tasks.push_back({task.id, task.score.text(), task.max.text()});
  return row;
}

std::string review_words(const ClassRow& row) {
  return say("class.review-" + row.reason());
}

std::string grade_words(const ClassRow& row) {
  if (row.is_provisional() || row.reason() == "held")
    return say("class.to-review", review_words(row));
  if (row.needs_review()) return say("class.plus-written", row.score);
  const bool has_bonus = !row.bonus.empty() && row.bonus != "0";
  return has_bonus ? row.grade() + "+" + row.bonus : row.grade();
}

std::set<std::string> keys_named(const ClassRows& rows, const std::string& word) {
  std::set<std::string> by_id;
  std::set<std::string> by_name;
  for (const auto& [key, row] : rows) {
    if (!word.empty() && row.id == word) by_id.insert(key);
    if (row.name == word) by_name.insert(key);
  }
  if (by_id.empty() && by_name.empty() && id_in(word) != word) return keys_named(rows, id_in(word));
  return by_id.empty() ? by_name : by_id;
}

std::set<std::string> keys_for(const ClassRows& rows, const std::string& list) {
  if (list.empty()) return {};
  if (auto whole = keys_named(rows, list); whole.size() == 1) return whole;  // a name with a comma
  std::set<std::string> keys;
  for (const CsvRow& words : read_csv(list))
    for (const std::string& word : words) {
      if (word.empty()) continue;
      std::set<std::string> named = keys_named(rows, without_margins(word));
      if (named.size() != 1)
        throw UsageError(say(named.empty() ? "class.unknown-id" : "class.shared-name", word));
      keys.merge(named);
    }
  return keys;
}

}  // namespace grader
