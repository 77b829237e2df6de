// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The page is three tables without a script: they are read out, searched, copied and printed.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_sheet.hpp>
#include <grader/report/page_frame.hpp>
#include <grader/report/printable.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

namespace grader {
namespace {

constexpr std::size_t rules_shown_max = 8;

std::string score_cell(const std::string& score, const std::string& max) {
  const bool is_whole = score == max && score != "0";
  return is_whole ? "<td class=\"whole\">" + score + " &#10003;</td>" : "<td>" + score + "</td>";
}

struct Columns {  // that only some classes have
  bool id = false;
  bool bonus = false;
  bool hints = false;
  bool written = false;
};

Columns columns_for(const ClassRows& rows) {
  Columns has;
  for (const auto& [key, row] : rows) {
    has.id = has.id || !row.id.empty();
    has.bonus = has.bonus || (!row.bonus.empty() && row.bonus != "0");
    has.written = has.written || !row.written_max.empty();
    has.hints = has.hints || row.hints >= 0;
  }
  return has;
}

std::string name_cells(const ClassRow& row, Columns has) {
  const std::string text = fmt::format("<tr><th scope=\"row\"><a href=\"reports/{}\">{}</a></th>",
                                       address_of(row.report), markup_of(row.name));
  return has.id ? text + "<td class=\"word\">" + markup_of(row.id) + "</td>" : text;
}

std::string note_cell(const ClassRow& row) {
  std::string text = "<td class=\"note\">";
  const auto add = [&](const char* tag, const std::string& words) {
    if (!words.empty()) text += fmt::format("<{0}>{1}</{0}> ", tag, markup_of(words));
  };
  if (row.is_late) add("b", say("class.late"));
  if (!row.decision.score.empty())
    add("b", say("class.page-overridden"));
  else if (row.decision.settles())
    add("b", say("class.page-accepted"));
  if (row.decision.word == "keep") add("b", say("class.page-kept"));
  add("q", row.decision.remark);
  add("div", row.pending);
  const auto link = [&](const char* start, const char* words) {
    text += fmt::format("<a href=\"{}{}\">{}</a> ", start, address_of(row.report), say(words));
  };
  if (!row.written_max.empty()) link("answers.html#", "class.written-answer");
  if (!row.hidden_failures.empty()) link("private/", "class.hidden-failures");
  return text + markup_of(row.note) + "</td></tr>\n";
}

std::string row_for(const ClassRow& row, const std::vector<std::string>& tasks, Columns has) {
  std::string text = name_cells(row, has) + score_cell(row.grade(), row.max);
  if (has.bonus) text += "<td>" + row.bonus + "</td>";
  for (const std::string& task : tasks) {
    const TaskScore* const score = score_in(row, task);
    text += score == nullptr ? "<td></td>" : score_cell(score->score, score->max);
  }
  if (has.written) text += "<td>" + row.written_points() + "</td>";
  if (has.hints)
    text += "<td>" + (row.hints < 0 ? std::string() : std::to_string(row.hints)) + "</td>";
  return text + note_cell(row);
}

std::string heading(const std::string& words, const char* classes = "") {
  return fmt::format("<th scope=\"col\"{}>{}</th>", classes, markup_of(words));
}

std::string task_heading(const ClassRows& rows, const std::string& task) {
  std::string max;
  for (const auto& [key, row] : rows)
    if (const TaskScore* const score = score_in(row, task)) max = score->max;
  return fmt::format("<th scope=\"col\">{}<br><small>{}</small></th>", markup_of(task),
                     markup_of(say("class.of", max)));
}

std::string table_begin(Columns has) {
  return "<div class=\"scroll\" tabindex=\"0\"><table class=\"class\">\n<thead><tr>" +
         heading(say("class.submission")) +
         (has.id ? heading(say("class.id"), " class=\"word\"") : "");
}

std::string review_table(const ClassRows& rows) {
  const Columns has = columns_for(rows);
  std::string body;
  for (const ClassRow* row : rows_by_name(rows))
    if (row->needs_review())
      body += fmt::format("{}<td class=\"word review\">{}</td><td>{}</td>{}", name_cells(*row, has),
                          markup_of(review_words(*row)), row->score,
                          note_cell(*row));
  if (body.empty()) return "";
  return fmt::format(
      "<h2>{}</h2>\n<p>{}</p>\n{}{}{}{}</tr></thead>\n<tbody>\n{}</tbody></table></div>\n"
      "<h2>{}</h2>\n",
      markup_of(say("class.to-review-title")), markup_of(say("class.to-review-how")),
      table_begin(has), heading(say("class.problem"), " class=\"word\""),
      heading(say("class.provisional")), heading(say("class.note"), " class=\"note\""), body,
      markup_of(say("class.scored")));
}

std::string class_table(const ClassRows& rows) {
  const std::vector<std::string> tasks = tasks_in(rows);
  const Columns has = columns_for(rows);
  std::string text = table_begin(has) + heading(say("class.score"));
  if (has.bonus) text += heading(say("class.bonus"));
  for (const std::string& task : tasks) text += task_heading(rows, task);
  if (has.written) text += heading(say("class.written-answer"));
  if (has.hints) text += heading(say("class.hints"));
  text += heading(say("class.note"), " class=\"note\"") + "</tr></thead>\n<tbody>\n";
  for (const ClassRow* row : rows_by_name(rows))
    if (!row->needs_review()) text += row_for(*row, tasks, has);
  return text + "</tbody></table></div>\n";
}

std::string rules_table(const Course& course, const ClassRows& rows) {
  std::vector<BrokenRule> rules = broken_rules(course, rows);
  if (rules.empty()) return "<p>" + markup_of(say("class.no-rule-broken")) + "</p>\n";
  rules.resize(std::min(rules.size(), rules_shown_max));
  std::string text = "<div class=\"scroll\" tabindex=\"0\"><table class=\"rules\">\n<thead><tr>";
  text +=
      heading(say("class.rule")) + heading(say("class.submissions")) + "</tr></thead>\n<tbody>\n";
  for (const BrokenRule& broken : rules)
    text += fmt::format(
        "<tr><th scope=\"row\">{}<br><code>./grade explain {}</code></th><td>{}</td></tr>\n",
        markup_of(broken.rule->sentence), markup_of(broken.rule->id), broken.submissions);
  return text + "</tbody></table></div>\n";
}

std::string absent_list(const std::vector<std::string>& absent) {
  if (absent.empty()) return "";
  std::string text = "<h2>" + markup_of(say("class.absent-title")) + "</h2>\n<ul>\n";
  for (const std::string& name : absent) text += "<li>" + markup_of(name) + "</li>\n";
  return text + "</ul>\n";
}

}  // namespace

std::string address_of(const std::string& name) {
  std::string address;
  for (const char c : name) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_plain = std::isalnum(byte) != 0 || c == '-' || c == '_' || c == '.';
    address += is_plain ? std::string(1, c) : fmt::format("%{:02X}", byte);
  }
  return address;
}

std::string class_page(const Course& course, const Lab& lab, const ClassRows& rows,
                       const std::vector<std::string>& absent) {
  const std::string title =
      markup_of(say(lab.folder.empty() ? "class.title-of" : "class.title", lab.id, lab.title));
  std::string text = page_head(title, {"show.css", "class.css"}) + page_header(title) + "<main>\n";
  text += "<p>" + markup_of(say("class.how-many", rows.size())) + "</p>\n";
  const auto is_held = [](const auto& row) { return !row.second.pending.empty(); };
  if (const auto held = std::count_if(rows.begin(), rows.end(), is_held); held > 0)
    text += "<p class=\"review\">" + markup_of(say("class.page-held", held)) + "</p>\n";
  if (const std::vector<BrokenRule> rules = broken_rules(course, rows); !rules.empty())
    text += fmt::format("<p>{} <a href=\"#rules\">{}</a></p>\n", markup_of(say("class.first-rule")),
                        markup_of(rules.front().rule->sentence));
  text += review_table(rows) + class_table(rows) + absent_list(absent);
  text +=
      "<h2 id=\"rules\">" + markup_of(say("class.rules")) + "</h2>\n" + rules_table(course, rows);
  return text + "</main>\n</body>\n</html>\n";
}

}  // namespace grader
