// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/class_page.hpp>
#include <grader/engine/class/results_table.hpp>
#include <grader/report/page_frame.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>

namespace grader {
namespace {

constexpr std::size_t rules_shown_max = 8;

std::string tagged(const char* tag, const std::string& words) {
  return words.empty() ? "" : fmt::format("<{0}>{1}</{0}>\n", tag, markup_of(words));
}

std::string step_lists(const StepLists& lists) {
  std::string text;
  for (const StepList& list : lists) {
    text += tagged("p", list.heading) + "<ul class=\"steps\">\n";
    for (const ListedStep& step : list.steps)
      text += step.link.empty() ? tagged("li", step.text)
                                : fmt::format("<li><a href=\"{}\">{}</a></li>\n", step.link,
                                              markup_of(step.text));
    text += "</ul>\n";
  }
  return text;
}

std::string score_cell(Hundredths score, Hundredths max) {
  const bool is_whole = score == max && score > Hundredths();
  return is_whole ? "<td class=\"whole\">" + score.text() + " &#10003;</td>"
                  : "<td>" + score.text() + "</td>";
}

std::string column_heading(const std::string& words, const char* classes = "") {
  return fmt::format("<th scope=\"col\"{}>{}</th>", classes, markup_of(words));
}

std::string points_heading(const std::string& words, Hundredths max) {
  return fmt::format("<th scope=\"col\">{}<br><small>{}</small></th>", markup_of(words),
                     markup_of(say("class.of", max.text())));
}

std::string note_cell(const ClassRow& row) {
  std::string text = "<td class=\"note\">";
  const auto add = [&](const char* tag, const std::string& words) {
    if (!words.empty()) text += fmt::format("<{0}>{1}</{0}> ", tag, markup_of(words));
  };
  if (!row.is_in_download) add("b", say("class.page-missing"));
  if (row.upload.is_late) add("b", say("class.late"));
  if (row.grade.score) add("b", say("class.page-overridden", row.grade.score->text()));
  if (row.grade.adjust) add("b", say("class.page-adjusted", row.grade.adjust->text()));
  add("q", one_line(row.grade.remark));
  if (!row.assessment->hidden_failures.empty())
    text += fmt::format("<a href=\"{}\">{}</a> ", report_address("private/", row),
                        say("class.hidden-failures"));
  return text + markup_of(row.assessment->note) + "</td>";
}

class PointsTable {
 public:
  explicit PointsTable(const ClassResults& results)
      : results_(results), scale_(results.term.scale), tasks_(tasks_in(results.rows)) {
    for (const ClassRow& row : results.rows) {
      has_ids_ = has_ids_ || !row.id.empty();
      has_bonus_ = has_bonus_ || row.assessment->bonus > Hundredths();
    }
  }

  [[nodiscard]] std::string markup() const {
    std::string text = "<div class=\"scroll\" tabindex=\"0\"><table class=\"class\">\n<thead><tr>";
    text += column_heading(say("class.submission"));
    if (has_ids_) text += column_heading(say("class.id"), " class=\"word\"");
    text += points_heading(say("class.score"), scale_.max());
    if (has_bonus_) text += column_heading(say("class.bonus"));
    for (const auto& [task, max] : tasks_) text += points_heading(task, max);
    for (const ScalePart& part : scale_.parts) text += points_heading(part.file, part.max);
    text += column_heading(say("class.note"), " class=\"note\"") + "</tr></thead>\n<tbody>\n";
    for (const ClassRow* row : waiting_first(results_.rows)) text += line_for(*row);
    return text + "</tbody></table></div>\n";
  }

 private:
  [[nodiscard]] std::string line_for(const ClassRow& row) const {
    std::string text = fmt::format("<tr><th scope=\"row\"><a href=\"{}\">{}</a></th>",
                                   report_address("reports/", row), markup_of(row.name));
    if (has_ids_) text += "<td class=\"word\">" + markup_of(row.id) + "</td>";
    text += row.waits() ? "<td class=\"review\">" + markup_of(row.reason_words()) + "</td>"
                        : score_cell(*row.grade.points, scale_.max());
    if (has_bonus_) text += "<td>" + row.assessment->bonus.text() + "</td>";
    for (const auto& [task, max] : tasks_) {
      const TaskScore* const score = score_in(row, task);
      text += score == nullptr ? "<td></td>" : score_cell(score->score, score->max);
    }
    for (const std::optional<Hundredths>& points : row.grade.parts)
      text += fmt::format("<td><a href=\"answers.html#{}\">{}</a></td>", row.grade.upload,
                          points ? points->text() : say("class.page-read"));
    return text + note_cell(row) + "</tr>\n";
  }

  const ClassResults& results_;
  const Scale& scale_;
  const std::map<std::string, Hundredths> tasks_;
  bool has_ids_ = false;
  bool has_bonus_ = false;
};

std::string rules_table(const Course& course, const std::vector<ClassRow>& rows) {
  std::map<std::string, int> counts;
  for (const ClassRow& row : rows)
    for (const std::string& rule : row.assessment->broken_rules)
      if (course.rule(rule) != nullptr) ++counts[rule];
  if (counts.empty()) return tagged("p", say("class.no-rule-broken"));
  std::multimap<int, std::string, std::greater<>> sorted;
  for (const auto& [rule, count] : counts) sorted.emplace(count, rule);
  while (sorted.size() > rules_shown_max) sorted.erase(std::prev(sorted.end()));
  std::string text = "<div class=\"scroll\" tabindex=\"0\"><table class=\"rules\">\n<thead><tr>";
  text += column_heading(say("class.rule")) + column_heading(say("class.submissions"));
  text += "</tr></thead>\n<tbody>\n";
  for (const auto& [count, rule] : sorted)
    text += fmt::format(
        "<tr><th scope=\"row\">{}<br><code>./grade explain {}</code></th><td>{}</td></tr>\n",
        markup_of(course.rule(rule)->sentence), markup_of(rule), count);
  return text + "</tbody></table></div>\n";
}

std::string log_section(const ClassResults& results) {
  std::vector<std::vector<const LogLine*>> runs;
  for (const LogLine& line : results.log.lines()) {
    if (line.kind == Logged::exported) continue;
    if (runs.empty() || runs.back().front()->time != line.time) runs.emplace_back();
    runs.back().push_back(&line);
  }
  if (runs.empty()) return "";
  std::ranges::reverse(runs);
  std::string text = tagged("h2", say("class.log-title"));
  for (const std::vector<const LogLine*>& run : runs) {
    text +=
        "<details>" + tagged("summary", say("class.log-run", run[0]->time, run.size())) + "<ul>";
    for (const LogLine* line : run)
      text += tagged("li", log_sentence(*line, results.term.learners));
    text += "</ul></details>\n";
  }
  return text;
}

}  // namespace

std::string log_sentence(const LogLine& line, const Learners& learners) {
  const auto learner = learners.find(line.learner);
  const std::string who = learner == learners.end() ? line.subject : learner->second.label();
  const auto shown = [&](const std::string& value) {
    if (line.kind == Logged::grade) return value.empty() ? say("class.log-no-grade") : value;
    return value.empty() ? say("class.log-empty") : "\"" + one_line(value) + "\"";
  };
  if (line.kind == Logged::grade)
    return say("class.log-grade", who, shown(line.from), shown(line.to), line.why);
  if (line.kind == Logged::comment) return say("class.log-comment", who, shown(line.to));
  return say("class.log-cell", who, line.column, line.sheet, shown(line.from), shown(line.to));
}

std::string class_page(const Course& course, const Lab& lab, const ClassResults& results,
                       const ClassLists& lists) {
  const std::string title =
      markup_of(say(lab.folder.empty() ? "class.title-of" : "class.title", lab.id, lab.title));
  std::string text = page_head(title, {"show.css", "class.css"}) + page_header(title) + "<main>\n";
  text += tagged("h2", say("class.do-title"));
  text += lists.to_take.empty() ? tagged("p", say("class.do-nothing")) : step_lists(lists.to_take);
  if (!lists.to_know.empty())
    text += tagged("h2", say("class.know-title")) + step_lists(lists.to_know);
  text += tagged("h2", say("class.scored"));
  text += tagged("p", say("class.how-many", results.rows.size())) + PointsTable(results).markup();
  if (!lab.tests.empty())
    text += tagged("h2", say("class.rules")) + rules_table(course, results.rows);
  return text + log_section(results) + "</main>\n</body>\n</html>\n";
}

}  // namespace grader
