// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/class_summary.hpp>

#include <algorithm>

namespace grader {
namespace {

constexpr std::size_t routine_steps_told_max = 10;

std::string list_text(const StepList& list) {
  if (list.steps.empty()) return "";
  std::string text = list.heading + "\n";
  std::size_t routine = 0;
  for (const ListedStep& step : list.steps)
    if (!step.is_routine || ++routine <= routine_steps_told_max) text += "  " + step.text + "\n";
  if (routine <= routine_steps_told_max) return text;
  return text + "  " + say("class.more-steps", routine - routine_steps_told_max) + "\n";
}

std::string counted_list(const char* heading, const std::vector<ListedStep>& steps) {
  return list_text({say(heading, steps.size()), steps});
}

// A learner's first grade, and a cell's first value, need no telling.
std::string changes_part(const RunReport& report, const std::filesystem::path& folder) {
  const std::vector<LogLine>& lines = report.results.log.lines();
  std::map<std::string, std::string> last_grades;
  std::set<std::string> filled_once;
  std::vector<ListedStep> grades;
  std::vector<ListedStep> cells;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    LogLine line = lines[i];
    if (line.kind == Logged::grade) {
      line.from = last_grades[line.learner];
      if (!line.to.empty()) last_grades[line.learner] = line.to;
    }
    const bool is_first = line.kind == Logged::cell
                              ? filled_once.insert(line.sheet + line.subject + line.column).second
                              : line.from.empty();
    if (i < report.lines_told || is_first || line.from == line.to) continue;
    if (line.kind == Logged::grade || line.kind == Logged::cell)
      (line.kind == Logged::grade ? grades : cells)
          .push_back({log_sentence(line, report.results.term.learners)});
  }
  return list_text(
             {say("class.changed-cells", cells.size(), (folder / "backups").string()), cells}) +
         counted_list("class.changed", grades);
}

// Moodle skips a line whose grade it has changed since the worksheet was downloaded, as an upload
// of the same worksheet does.
std::vector<ListedStep> skipped_by_moodle(const RunReport& report) {
  const std::vector<LogLine>& lines = report.results.log.lines();
  if (report.platform != "moodle") return {};
  const Learners& learners = report.results.term.learners;
  std::set<std::string> labels;
  for (std::size_t i = report.lines_at_worksheet; i < lines.size(); ++i)
    if (lines[i].kind == Logged::comment && !lines[i].from.empty() &&
        learners.contains(lines[i].learner))
      labels.insert(learners.at(lines[i].learner).label());
  std::vector<ListedStep> steps;
  for (const std::string& label : labels) steps.push_back({label, "", true});
  return steps;
}

std::string upload_part(const RunReport& report, const std::filesystem::path& folder) {
  const std::string& platform = report.platform;
  const GradeImport& grades = report.outputs.grades;
  std::string text;
  for (const std::string& note : grades.notes) text += note + "\n";
  if (grades.grades == 0) return text;
  const std::vector<LogLine>& lines = report.results.log.lines();
  const auto told = lines.begin() + static_cast<std::ptrdiff_t>(report.lines_told);
  const bool has_exported =
      std::ranges::count(lines.begin(), told, Logged::exported, &LogLine::kind) > 0;
  if (has_exported && platform != "moodle" && !report.has_fresh_roster)
    text += say("class.gradebook-unseen") + "\n";
  text += counted_list("class.worksheet-stale", skipped_by_moodle(report));
  text += say("class.import-" + platform, (folder / (platform + ".csv")).string(), grades.grades);
  if (!report.outputs.files.contains("feedback.zip")) return text + "\n";
  std::vector<ListedStep> by_hand;
  for (const ClassRow* row : grades.rows)
    if (row->reply_to.empty()) by_hand.push_back({row->label()});
  text += "\n" + say("class.feedback-" + platform, (folder / "feedback.zip").string(),
                     grades.rows.size() - by_hand.size());
  return text + "\n" + counted_list("class.feedback-by-hand", by_hand);
}

}  // namespace

std::string class_summary(const RunReport& report, const std::filesystem::path& folder) {
  const std::vector<ClassRow>& rows = report.results.rows;
  const ClassLists& lists = report.outputs.lists;
  std::string text;
  for (const std::string& note : report.notes) text += note + "\n";
  text += changes_part(report, folder);
  for (const StepList& list : lists.to_know) text += list_text(list);
  text += say("class.written", std::ssize(rows) - std::ranges::count_if(rows, &ClassRow::waits),
              rows.size(), (folder / "index.html").string(), (folder / "results.csv").string());
  text += "\n\n" + say("class.do-title") + "\n";
  for (const StepList& list : lists.to_take) text += list_text(list);
  text += say(lists.to_take.empty() ? "class.do-nothing" : "class.do-again", folder.string());
  return text + "\n" + upload_part(report, folder);
}

}  // namespace grader
