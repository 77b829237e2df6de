// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/class_sheet.hpp>
#include <grader/engine/class/class_summary.hpp>

#include <algorithm>

namespace grader {
namespace {

// A heading that states the number of lines, followed by the lines. Empty if there are no lines.
std::string counted_list(const char* heading, const std::vector<std::string>& lines) {
  if (lines.empty()) return "";
  std::string text = say(heading, lines.size()) + "\n";
  for (const std::string& line : lines) text += "  " + line + "\n";
  return text;
}

std::string changes_part(const std::vector<ScoreChange>& changes, bool is_held) {
  std::vector<std::string> lines;
  std::vector<std::string> outdated;
  bool has_late_work = false;
  for (const ScoreChange& change : changes) {
    if (change.is_held != is_held) continue;
    has_late_work = has_late_work || change.is_late;
    if (!change.outdated.empty())
      outdated.push_back(change.name + ": " + change.outdated);
    else
      lines.push_back(say(change.to.empty() ? "class.change-gone" : "class.change", change.name,
                          change.from, change.to, change.why));
  }
  if (!is_held) return counted_list("class.changed", lines);
  std::string text = counted_list("class.would-change", lines);
  if (!lines.empty()) text += say("class.agree") + "\n";
  text += counted_list("class.held-count", outdated);
  if (!outdated.empty()) text += say("class.held-how") + "\n";
  return has_late_work ? text + say("class.agree-late") + "\n" : text;
}

std::string gradebook_part(const ClassOutcome& outcome, const std::filesystem::path& folder) {
  const std::string& platform = outcome.ledger.platform;
  if (platform.empty()) return "";
  const GradeImport& grades = outcome.outputs.grades;
  std::string text =
      say("class.import-" + platform, (folder / (platform + ".csv")).string(), grades.grades) +
      "\n";
  if (platform == "moodle" && outcome.ledger.worksheet.empty())
    text += say("class.moodle-groups") + "\n";
  for (const std::string& note : grades.notes) text += note + "\n";
  text += counted_list("class.left-out", grades.left_out);
  if (!outcome.outputs.files.contains("feedback.zip")) return text;
  std::vector<std::string> by_hand;
  for (const ClassRow* row : grades.rows)
    if (row->reply_to.empty()) by_hand.push_back(row->label());
  text += say("class.feedback-" + platform, (folder / "feedback.zip").string(),
              grades.rows.size() - by_hand.size());
  return text + "\n" + counted_list("class.feedback-by-hand", by_hand);
}

std::string decisions_part(const ClassOutcome& outcome) {
  const LostDecisions& lost = outcome.lost;
  std::string text = counted_list("class.decisions-lost", lost.lines);
  if (!lost.lines.empty())
    text += say(lost.has_scaled ? "class.decisions-scaled" : "class.decisions-backup",
                lost.backup.string()) +
            "\n";
  if (outcome.unmerged.is_unchecked) text += say("class.merge-unchecked") + "\n";
  return text + counted_list("class.merge-withdrawn", outcome.unmerged.withdrawn) +
         counted_list("class.merge-conflicts", outcome.unmerged.conflicts);
}

std::string answers_part(const ClassOutcome& outcome, const std::filesystem::path& folder) {
  const auto open = std::ranges::count_if(
      outcome.ledger.rows, [](const auto& entry) { return entry.second.waits_for_points(); });
  if (open == 0) return "";
  return say("class.answers-open", open, (folder / "answers.html").string()) + "\n";
}

std::string learners_part(const ClassOutcome& outcome) {
  std::vector<std::string> late;
  std::vector<std::string> frozen;
  std::vector<std::string> open;
  for (const ClassRow* row : rows_by_name(outcome.ledger.rows)) {
    if (row->is_late && !row->needs_review()) late.push_back(row->label() + ": " + row->grade());
    if (row->pending == say("class.pending-frozen")) frozen.push_back(row->label());
    if (row->is_provisional()) open.push_back(row->label() + ": " + review_words(*row));
  }
  return counted_list("class.late-count", late) +
         counted_list("class.absent-count", outcome.outputs.absent) +
         counted_list("class.frozen-count", frozen) + counted_list("class.to-review-count", open);
}

}  // namespace

std::string class_summary(const ClassOutcome& outcome, const std::filesystem::path& folder) {
  std::string text;
  for (const std::string& note : outcome.notes) text += note + "\n";
  text += changes_part(outcome.changes, false);
  text +=
      say("class.written", (folder / "index.html").string(), (folder / "results.csv").string()) +
      "\n";
  text += say("class.decisions", (folder / "decisions.csv").string()) + "\n";
  return text + gradebook_part(outcome, folder) + learners_part(outcome) +
         answers_part(outcome, folder) + decisions_part(outcome) +
         changes_part(outcome.changes, true) +
         counted_list("class.worksheet-stale", outcome.regraded);
}

}  // namespace grader
