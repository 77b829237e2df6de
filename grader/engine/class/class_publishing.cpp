// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The second half of ClassFolder: publishes the judged submissions and writes the output files.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_folder.hpp>
#include <grader/engine/class/feedback.hpp>
#include <grader/engine/class/guessed_encodings.hpp>
#include <grader/engine/class/held_decisions.hpp>
#include <grader/engine/class/older_answers.hpp>
#include <grader/engine/class/other_tests.hpp>
#include <grader/engine/class/worksheet.hpp>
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
                           row.written_maxima[part], heading_of(written_column + part)));
  }
}

}  // namespace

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
    row.decision = decisions.of(one.from.key());  // provisional: decide_row() checks it later
    if (!row.decision.score.empty()) row.max = max_of(one.judgement.run, written_maxima_);
  }
  for (std::string& note : adopt_older_answers(ledger_.rows, rows))
    notes_.push_back(std::move(note));
  for (auto& [key, row] : rows) {
    if (!ledger_.rows.contains(key)) continue;
    keep_published_answers(ledger_.rows.at(key), row, records() / "answers");
    if (row.decision.word != "keep") continue;
    // The teacher's decision `keep` means that the learner's earlier upload counts, so the grader
    // has judged its stored copy of that upload. The copy has only the code. The list of hints that
    // the learner took and the files of the written answer therefore come from the published row.
    row.hints = ledger_.rows.at(key).hints;
    row.files = ledger_.rows.at(key).files;
  }
  return rows;
}

// Applies the teacher's decisions to one row. A row that an older grader stored has no history of
// decisions yet. Its history is then started from the published row, as if the teacher had been
// looking at that row. The new history is also added to `before`, the histories from before this
// run.
void ClassFolder::decide_row(const std::string& key, ClassRows& rows, Decisions& decisions,
                             RowHistories& before) {
  const bool is_published = ledger_.rows.contains(key);
  ClassRow published = is_published ? ledger_.rows.at(key) : rows.at(key);
  if (!is_published) published.decision = {};
  const bool is_frozen = !rows.contains(key) || (decisions.of(key).word == "keep" &&
                                                 rows.at(key).submission != published.submission);
  ClassRow latest = is_frozen ? published : rows.at(key);
  RowHistory& history = ledger_.versions[key];
  const std::vector<EnteredCell> entered = decisions.entered(key, history.empty());
  if (history.empty()) {
    add_version(history, key, cells_in(published, published, entered.size()));
    if (!published.pending.empty())
      add_version(history, key, cells_in(published, latest, entered.size()));
    before[key] = history;
  }
  DecidedCells cells = traced_cells(history, entered, published, latest);
  add_version(history, key, cells);
  if (agreed_.contains(key)) cells = settled_cells(cells, options_.held, options_.written_points);
  add_version(history, key, cells);
  for (std::size_t column = 0; column < cells.size(); ++column)
    if (cells[column].text != entered[column].text) decisions.set(key, column, cells[column].text);
  const std::string grade = grade_words(published);
  apply_cells(cells, published, latest);
  if (is_published && grade_words(published) != grade)
    notes_.push_back(say("class.decided", published.label(), grade, grade_words(published)));
  if (is_published || !published.held.empty()) ledger_.rows[key] = published;
  if (rows.contains(key)) rows.at(key).decision = latest.decision;
}

LostDecisions ClassFolder::remember(const Decisions& decisions, const RowHistories& before) {
  for (const Test& test : lab_.tests)
    if (decisions.dropped().contains(test.id) || before.contains(test.id))
      add_version(ledger_.versions[test.id], test.id, {{decisions.of(test.id).word, {}, {}}});
  LostDecisions lost = back_up_lost(folder_, before, ledger_, learners_);
  lost.has_scaled = options_.written_points == "scale";
  std::error_code no_merge;
  for (const fs::path& copy : unread_copies(folder_))
    if (!fs::equivalent(copy, options_.merge, no_merge))
      notes_.push_back(say("class.merge-unread", copy.string()));
  return lost;
}

void ClassFolder::note_unknown_versions(const ClassRows& rows) {
  std::multiset<std::string> labels;
  for (const auto& [key, row] : rows)
    if (!row.verdicts.empty() && row.stamp.empty() && row.review != "nothing-found")
      labels.insert(row.label());
  if (labels.empty()) return;
  notes_.push_back(
      say("class.unknown-version", labels.size(), fmt::format("{}", fmt::join(labels, "; "))));
}

void ClassFolder::note_unreadable_answers(const ClassRows& rows) {
  std::set<std::string> labels;
  for (const auto& [key, row] : rows)
    for (const WrittenFile& file : row.files)
      if (has(file.text, utf8_replacement)) labels.insert(row.label());
  if (labels.empty()) return;
  notes_.push_back(say("class.answers-not-utf8", fmt::format("{}", fmt::join(labels, "; "))));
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

// The ledger is written first, so that after a crash no output file shows an unpublished grade.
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
  // Read the decisions again, because the teacher may have edited them during the judging.
  UnmergedCells unmerged;
  Decisions decisions = read_decisions(unmerged);
  if (decisions.dropped() != plan_.dropped) throw UsageError(say("class.drop-meanwhile"));
  if (!plan_.dropped.empty())
    notes_.push_back(say("class.dropped", fmt::format("{}", fmt::join(plan_.dropped, ", "))));
  ClassRows rows = rows_of(judged, decisions);
  note_unknown_versions(rows);
  note_unreadable_answers(rows);
  RowHistories before = ledger_.versions;
  for (const auto& [key, learner] : learners_)
    if (rows.contains(key) || ledger_.rows.contains(key)) decide_row(key, rows, decisions, before);
  Publication now = publish(ledger_.rows, rows, agreed_);
  ledger_.rows = std::move(now.rows);
  for (auto& [key, row] : ledger_.rows) {
    require_possible_score(row);
    if (!row.needs_review()) row.exported.insert({row.grade(), worksheet_comment(row)});
  }
  ClassOutputs outputs = outputs_of(course_, lab_, ledger_, import_plan(), records() / "packing");
  const std::vector<std::string> regraded = note_filled_lines();
  store_uploads(judged);
  const LostDecisions lost = remember(decisions, before);
  decisions.save(ledger_.rows, ledger_.versions, ledger_.assignment);
  write_outputs(outputs.files);
  return {ledger_, std::move(now.changes), std::move(outputs), notes_, regraded, lost, unmerged};
}

}  // namespace grader
