// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The second half of ClassFolder: from the judged submissions to the files.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_folder.hpp>
#include <grader/engine/class/feedback.hpp>
#include <grader/engine/class/older_answers.hpp>
#include <grader/engine/class/worksheet.hpp>
#include <grader/engine/class/written_points.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace grader {
namespace fs = std::filesystem;
namespace {

void require_possible_score(const ClassRow& row) {
  const std::string& score = row.decision.score;
  if (!score.empty() && !row.max.empty() && std::stod(score) > std::stod(row.max))
    throw UsageError(say("class.decisions-max", row.label(), score, row.max));
  for (std::size_t part = 0; part < row.written_maxima.size(); ++part) {
    const std::string written = row.decision.written_for(part);
    if (!written.empty() && std::stod(written) > row.written_maxima[part])
      throw UsageError(say("class.decisions-written", row.label(), written,
                           row.written_maxima[part], written_heading(part)));
  }
}

}  // namespace

void ClassFolder::apply_to_published(const Decisions& decisions) {
  for (auto& [key, row] : ledger_.rows) {
    const std::string before = grade_words(row);
    row.decision = decision_for_published(row, decisions.of(key), written_maxima_);
    if (grade_words(row) != before)
      notes_.push_back(say("class.decided", row.label(), before, grade_words(row)));
  }
}

ClassRows ClassFolder::rows_of(const std::vector<JudgedHandedIn>& judged,
                               const Decisions& decisions) {
  ClassRows rows;
  for (const JudgedHandedIn& one : judged) {
    ClassRow& row = rows[one.from.key()] = row_of(one, written_maxima_);
    row.findings = findings_of(course_, one.judgement.run, plan_.dropped);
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
    const std::vector<std::size_t> parts = older_parts(ledger_.rows.at(key), row);
    if (!parts.empty() && options_.written_points.empty()) agreed_.erase(key);
    if (options_.written_points != "scale") continue;
    scale_points(ledger_.rows.at(key), row);
    for (const std::size_t part : parts)
      decisions.set_written(key, part, row.decision.written_for(part));
  }
}

LostDecisions ClassFolder::remember(const Decisions& decisions) {
  ClassRows decided = learners_;
  for (auto& [key, row] : decided) row.decision = decisions.of(key);
  CsvTable table = decision_table(decided, decisions.dropped(), written_parts());
  LostDecisions lost = back_up_lost(folder_, ledger_.decisions, table);
  lost.has_scaled = options_.written_points == "scale";
  decisions.add_revisions_to(table);
  ledger_.decisions = table;
  std::error_code no_merge;
  for (const fs::path& copy : unread_copies(folder_))
    if (!fs::equivalent(copy, options_.merge, no_merge))
      notes_.push_back(say("class.merge-unread", copy.string()));
  return lost;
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
  std::vector<std::string> conflicts;
  Decisions decisions = read_decisions(conflicts);
  if (decisions.dropped() != plan_.dropped) throw UsageError(say("class.drop-meanwhile"));
  if (!plan_.dropped.empty())
    notes_.push_back(say("class.dropped", fmt::format("{}", fmt::join(plan_.dropped, ", "))));
  apply_to_published(decisions);
  ClassRows rows = rows_of(judged, decisions);
  settle_written_points(rows, decisions);
  Publication now = publish(ledger_.rows, rows, agreed_);
  for (const auto& [key, row] : now.rows)
    if (ledger_.rows.contains(key) && is_revised(ledger_.rows.at(key), row)) decisions.revise(key);
  ledger_.rows = std::move(now.rows);
  for (auto& [key, row] : ledger_.rows) {
    require_possible_score(row);
    if (!row.needs_review()) row.exported.insert({row.grade(), worksheet_comment(row)});
  }
  ClassOutputs outputs = outputs_of(course_, lab_, ledger_, import_plan());
  const std::vector<std::string> regraded = note_filled_lines();
  store_uploads(judged);
  const LostDecisions lost = remember(decisions);
  decisions.save(ledger_.rows);
  write_outputs(outputs.files);
  return {ledger_, std::move(now.changes), std::move(outputs), notes_, regraded, lost, conflicts};
}

}  // namespace grader
