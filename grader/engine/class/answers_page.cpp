// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/answer_html.hpp>
#include <grader/engine/class/answers_page.hpp>
#include <grader/engine/class/class_sheet.hpp>
#include <grader/engine/class/markdown.hpp>
#include <grader/engine/submission/source_text.hpp>
#include <grader/report/page_frame.hpp>
#include <grader/report/printable.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace {

std::vector<AskedPart> questions_of(const Course& course, const Lab& lab) {
  std::vector<AskedPart> questions;
  if (const Assignment* const assignment = course.syllabus.named(lab.id))
    for (const WrittenPart& part : assignment->written)
      if (const auto file = course.root / teacher_folder / part.file; is_regular_file(file))
        questions.push_back({part.file, printable(as_source(read_text(file)))});
  return questions;
}

std::string answer_badge(const char* colour, const std::string& words) {
  return fmt::format(R"(<span class="badge {}">{}</span>)", colour, markup_of(words));
}

std::string answer_badges(const ClassRow& row) {
  std::string markup = row.is_late ? answer_badge("bad", say("class.answer-late")) : "";
  if (!row.decision.score.empty()) markup += answer_badge("faint", say("class.page-overridden"));
  for (const std::size_t part : row.written_parts()) {
    const std::string points = row.decision.written_for(part);
    std::string words = say(points.empty() ? "class.answer-open" : "class.answer-points", points,
                            row.written_maxima[part]);
    if (row.written_maxima.size() > 1) words = say("class.answer-part", row.part_name(part), words);
    markup += answer_badge(points.empty() ? "warn" : "good", words);
  }
  return markup;
}

std::string answer_card(const ClassRow& row, const std::vector<AskedPart>& questions) {
  std::string markup = fmt::format(
      "<article class=\"card\" id=\"{0}\">\n"
      "<header class=\"row\"><h2>{1}</h2>{2}<a href=\"reports/{0}\">{3}</a></header>\n",
      address_of(row.report), markup_of(row.label()), answer_badges(row),
      say("class.answer-report"));
  if (!row.pending.empty())
    markup += "<p class=\"banner bad\">" + markup_of(row.pending) + "</p>\n";
  if (row.files.empty() && !row.note.empty()) markup += "<p>" + markup_of(row.note) + "</p>\n";
  markup += answer_html(row.files, questions);
  if (!row.pending_files.empty())
    markup += fmt::format("<section class=\"held\"><h3>{}</h3>\n{}</section>\n",
                          say("class.answer-held"), answer_html(row.pending_files, questions));
  return markup + "</article>\n";
}

std::string questions_card(const std::vector<AskedPart>& questions) {
  const PictureMarkup as_words = [](const std::string& address, const std::string& description) {
    return markup_of("[" + (description.empty() ? address : description) + "]");
  };
  std::string markup;
  for (const auto& [file, text] : questions)
    markup += (markup.empty() ? "" : "<hr>\n") + html_of_blocks(markdown_blocks(text), as_words);
  return fmt::format("<section class=\"card answer\"><h2>{}</h2>\n{}</section>\n",
                     say("class.answers-questions"), markup);
}

std::string learners_card(const std::vector<const ClassRow*>& rows) {
  std::string items;
  for (const ClassRow* row : rows) {
    const bool is_held = !row->pending.empty();
    std::string state = row->decision.score.empty() ? row->written_points() : "&#10003;";
    if (row->waits_for_points()) state = say("class.answers-to-do");
    items += fmt::format("<li><a href=\"#{}\">{}</a> <span class=\"{}\">{}</span></li>\n",
                         address_of(row->report), markup_of(row->label()),
                         is_held ? "bad" : (row->waits_for_points() ? "warn" : "good"),
                         is_held ? say("class.answers-held") : state);
  }
  const auto open = std::ranges::count_if(
      rows, [](const ClassRow* row) { return row->waits_for_points() || !row->held.empty(); });
  return fmt::format(
      "<nav class=\"card\"><h2>{}</h2>\n<ul class=\"plain\" tabindex=\"0\">\n{}</ul></nav>\n",
      say("class.answers-count", open, rows.size()), items);
}

std::string how_to_enter(const Ledger& ledger) {
  const WrittenColumns& columns = ledger.written_columns;
  const std::vector<std::string> sentences =
      column_sentences(maxima_of(columns), labels_of(columns));
  if (sentences.empty()) return say("class.answers-how");
  return fmt::format("{}", fmt::join(sentences, " "));
}

}  // namespace

std::string answers_page(const Course& course, const Lab& lab, const Ledger& ledger) {
  const std::vector<AskedPart> questions = questions_of(course, lab);
  std::vector<const ClassRow*> asked;
  for (const auto& [key, row] : ledger.rows)
    if (!row.written_max.empty()) asked.push_back(&row);
  std::ranges::stable_sort(asked, {}, &ClassRow::label);
  const std::string title = markup_of(say("class.answers-title", lab.id));
  std::string page = page_head(title, {"answers.css"}, false, true) + page_header(title);
  page += "<main>\n<aside>\n" + questions_card(questions) + learners_card(asked) + "</aside>\n";
  page += "<div class=\"stack\">\n<p class=\"faint\">" + markup_of(how_to_enter(ledger)) + "</p>\n";
  for (const ClassRow* row : asked) page += answer_card(*row, questions);
  return page + "</div>\n</main>\n</body>\n</html>\n";
}

}  // namespace grader
