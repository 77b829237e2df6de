// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The second half of ClassFolder: from the judged submissions to the files.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_folder.hpp>
#include <grader/engine/class/feedback.hpp>
#include <grader/engine/class/older_answers.hpp>
#include <grader/engine/class/other_tests.hpp>
#include <grader/engine/class/worksheet.hpp>
#include <grader/engine/class/written_points.hpp>
#include <grader/engine/submission/withheld_hints.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace fs = std::filesystem;
namespace {

void require_possible_score(const ClassRow& row) {
  const std::string& score = row.decision.score;
  if (!score.empty() && !row.max.empty() && std::stod(score) > std::stod(row.max))
    throw UsageError(say("class.decisions-max", row.label(), score, row.max));
  for (const std::size_t part : row.written_parts()) {
    const std::string written = row.decision.written_for(part);
    if (!written.empty() && std::stod(written) > row.written_maxima[part])
      throw UsageError(say("class.decisions-written", row.label(), written,
                           row.written_maxima[part], written_heading(part)));
  }
}

}  // namespace

void ClassFolder::apply_to_published(const std::vector<JudgedHandedIn>& judged,
                                     const Decisions& decisions) {
  std::map<std::string, std::string> maxima;
  for (const JudgedHandedIn& one : judged)
    maxima[one.from.key()] = max_of(one.judgement.run, written_maxima_);
  for (auto& [key, row] : ledger_.rows) {
    const std::string before = grade_words(row);
    row.decision = decision_for_published(row, decisions.of(key), written_maxima_, maxima[key]);
    if (grade_words(row) != before)
      notes_.push_back(say("class.decided", row.label(), before, grade_words(row)));
  }
}

ClassRows ClassFolder::rows_of(const std::vector<JudgedHandedIn>& judged,
                               const Decisions& decisions) {
  const Course course = with_withheld_hints(course_);
  ClassRows rows;
  for (const JudgedHandedIn& one : judged) {
    ClassRow& row = rows[one.from.key()] = row_of(one, written_maxima_);
    row.findings = findings_of(course, one.judgement.run, plan_.dropped);
    row.written_labels = labels_of(ledger_.written_columns);
    if (ledger_.rows.contains(one.from.key()))
      settle_other_tests(one, ledger_.rows.at(one.from.key()), row);
    row.decision = decisions.of(one.from.key());
    if (!row.decision.score.empty()) row.max = max_of(one.judgement.run, written_maxima_);
  }
  for (std::string& note : adopt_older_answers(ledger_.rows, rows))
    notes_.push_back(std::move(note));
  for (auto& [key, row] : rows) {
    if (row.decision.word != "keep" || !ledger_.rows.contains(key)) continue;
    row.hints = ledger_.rows.at(key).hints;  // the stored code tells neither
    row.files = ledger_.rows.at(key).files;
  }
  return rows;
}

// --publish alone does not say what becomes of points that were given out of another maximum.
void ClassFolder::settle_written_points(ClassRows& rows, Decisions& decisions) {
  for (auto& [key, row] : rows) {
    if (!agreed_.contains(key) || !ledger_.rows.contains(key)) continue;
    const ClassRow& published = ledger_.rows.at(key);
    if (options_.written_points.empty() && has_older_points(published, row)) agreed_.erase(key);
    if (options_.written_points != "scale") continue;
    for (const auto& [heading, points] : scaled_cells(published, row))
      decisions.set(key, heading, points);
    row.decision = decisions.of(key);
  }
}

LostDecisions ClassFolder::remember(const Decisions& decisions,
                                    const std::set<std::string>& with_new_max) {
  ClassRows decided = learners_;
  for (auto& [key, row] : decided) row.decision = decisions.of(key);
  CsvTable table = decision_table(decided, decisions.dropped(), written_parts());
  LostDecisions lost = back_up_lost(folder_, ledger_.decisions, table);
  lost.has_scaled = options_.written_points == "scale";
  DecisionHistory& history = ledger_.history;
  if (!lost.lines.empty() || !with_new_max.empty()) history.begin_state(table);
  history.note(table);
  for (const std::string& key : with_new_max)
    history.maximum_since[key] = history.origins.size() - 1;
  decisions.add_revisions_to(table, history.origins.back());
  ledger_.decisions = table;
  std::error_code no_merge;
  for (const fs::path& copy : unread_copies(folder_))
    if (!fs::equivalent(copy, options_.merge, no_merge))
      notes_.push_back(say("class.merge-unread", copy.string()));
  return lost;
}

void ClassFolder::note_unknown_versions(const ClassRows& rows) {
  const auto unknown = std::ranges::count_if(rows, [](const auto& entry) {
    const ClassRow& row = entry.second;
    return !row.verdicts.empty() && row.stamp.empty() && row.review != "nothing-found";
  });
  if (unknown > 0) notes_.push_back(say("class.unknown-version", unknown));
}

void ClassFolder::store_uploads(const std::vector<JudgedHandedIn>& judged) const {
  const fs::path unfinished = records() / "uploads/unfinished";
  for (const JudgedHandedIn& one : judged) {
    const fs::path stored = records() / "uploads" / one.judgement.submission;
    if (one.files.empty() || fs::exists(stored)) continue;
    fs::remove_all(unfinished);
    for (const auto& [place, text] : one.files) write_synced(unfinished / place, text);
    fs::rename(unfinished, stored);
  }
}

// The ledger goes first: after a stop, no file shows a grade that is not published.
void ClassFolder::write_outputs(const OutputFiles& files) {
  const SavedEdits saved = save_edits(folder_, ledger_.written, files);
  if (!saved.names.empty())
    notes_.push_back(say(is_of_older_grader_ ? "class.saved-older" : "class.saved-edits",
                         saved.folder.string(), fmt::format("{}", fmt::join(saved.names, ", "))));
  for (const auto& [name, text] : files) ledger_.written.emplace(name, "");
  write_ledger(folder_, lab_, ledger_);
  ledger_.written = replace_outputs(folder_, ledger_.written, files);
  write_ledger(folder_, lab_, ledger_);
}

ClassOutcome ClassFolder::publish_results(const std::vector<JudgedHandedIn>& judged) {
  // They are read again, because the teacher may have gone on during the judging.
  UnmergedCells unmerged;
  Decisions decisions = read_decisions(unmerged);
  if (decisions.dropped() != plan_.dropped) throw UsageError(say("class.drop-meanwhile"));
  if (!plan_.dropped.empty())
    notes_.push_back(say("class.dropped", fmt::format("{}", fmt::join(plan_.dropped, ", "))));
  apply_to_published(judged, decisions);
  ClassRows rows = rows_of(judged, decisions);
  note_unknown_versions(rows);
  settle_written_points(rows, decisions);
  Publication now = publish(ledger_.rows, rows, agreed_);
  std::set<std::string> with_new_max;
  for (const auto& [key, row] : now.rows) {
    if (!ledger_.rows.contains(key)) continue;
    if (is_revised(ledger_.rows.at(key), row)) decisions.revise(key);
    if (has_other_max(ledger_.rows.at(key), row)) with_new_max.insert(key);
  }
  ledger_.rows = std::move(now.rows);
  for (auto& [key, row] : ledger_.rows) {
    require_possible_score(row);
    if (!row.needs_review()) row.exported.insert({row.grade(), worksheet_comment(row)});
  }
  ClassOutputs outputs = outputs_of(course_, lab_, ledger_, import_plan());
  const std::vector<std::string> regraded = note_filled_lines();
  store_uploads(judged);
  const LostDecisions lost = remember(decisions, with_new_max);
  decisions.save(ledger_.rows, ledger_.history.origins.back());
  write_outputs(outputs.files);
  return {ledger_, std::move(now.changes), std::move(outputs), notes_, regraded, lost, unmerged};
}

}  // namespace grader
