// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/answer_html.hpp>
#include <grader/engine/class/answer_text.hpp>
#include <grader/engine/class/answers_page.hpp>
#include <grader/engine/submission/embedded_pictures.hpp>
#include <grader/engine/submission/source_text.hpp>
#include <grader/report/page_frame.hpp>
#include <grader/report/printable.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace {

// The teacher's embedded pictures have no copy in records/answers, so they stay embedded.
std::vector<AnswerPicture> pictures_of_question(const std::string& text) {
  std::vector<AnswerPicture> pictures;
  for (std::size_t at = 0; (at = text.find("data:image/", at)) != std::string::npos; ++at) {
    const std::string address = text.substr(at, text.find_first_of(" \t\n\"')>", at) - at);
    std::string name = address;
    for (const WrittenFile& file : take_pictures(name))
      pictures.push_back({file.name, fmt::format(R"(<figure><img src="{}" alt="{}"></figure>)",
                                                 markup_of(address), file.name)});
  }
  return pictures;
}

bool card_lacks_points(const AnswerCard& card) {
  return !card.has_score && std::ranges::count(card.points, "") > 0;
}

std::string answer_card(const AnswerCard& card, const std::vector<AnswerPart>& parts) {
  std::string markup =
      fmt::format("<article class=\"card\" id=\"{}\">\n<header class=\"row\"><h2>{}</h2>",
                  markup_of(card.anchor), markup_of(card.learner));
  if (card.is_late)
    markup += "<span class=\"badge bad\">" + markup_of(say("answers.late")) + "</span>";
  if (card.has_score)
    markup += "<span class=\"badge faint\">" + markup_of(say("answers.has-score")) + "</span>";
  markup += "<span>" + markup_of(card.place) + "</span>";
  if (!card.report.empty())
    markup += fmt::format(R"(<a href="{}">{}</a>)", card.report, markup_of(say("answers.report")));
  markup += "</header>\n";
  if (!card.banner.empty())
    markup += "<p class=\"banner bad\">" + markup_of(card.banner) + "</p>\n";
  return markup + answer_html(card, parts) + "</article>\n";
}

std::string learners_card(const std::vector<AnswerCard>& cards) {
  std::string items;
  for (const AnswerCard& card : cards) {
    const bool waits = card_lacks_points(card);
    std::string state = fmt::format("{}", fmt::join(card.points, " + "));
    if (waits || card.has_score) state = say(waits ? "answers.to-grade" : "answers.scored");
    items += fmt::format("<li><a href=\"#{}\">{}</a> <span class=\"{}\">{}</span></li>\n",
                         markup_of(card.anchor), markup_of(card.learner), waits ? "warn" : "good",
                         markup_of(state));
  }
  return fmt::format(
      "<nav class=\"card\"><h2>{}</h2>\n<ul class=\"plain\" tabindex=\"0\">\n{}</ul></nav>\n",
      markup_of(
          say("answers.count", std::ranges::count_if(cards, card_lacks_points), cards.size())),
      items);
}

// The script that shows HTML answers, with its style sheet and its sentences.
std::string script_for_html() {
  std::string words;
  for (const std::string name : {"comment", "formula", "left-out", "link", "picture", "source"})
    words += fmt::format(R"( data-{}="{}")", name, markup_of(say("answers.mark-" + name, "{0}")));
  return fmt::format(
      "<style id=\"for-html\" media=\"not all\"{}>\n{}</style>\n<script "
      "type=\"module\">\n{}</script>\n",
      words, page_file("answers_html.css"), page_file("answers.js"));
}

}  // namespace

std::string answers_page(const std::string& assignment, const std::vector<AnswerPart>& parts,
                         const std::vector<AnswerCard>& cards) {
  std::vector<AnswerPart> asked = parts;
  std::string questions;
  for (AnswerPart& part : asked) {
    part.question = printable(as_source(part.question));
    const std::vector<AnswerPicture> pictures = pictures_of_question(part.question);
    take_pictures(part.question);
    questions += "<h3>" + markup_of(say("answers.part", part.file)) + "</h3>\n" +
                 text_as_typed(part.question, pictures, "");
  }
  const std::string title = markup_of(say("answers.title", assignment));
  std::string page = page_head(title, {"answers.css"}, true, true) + page_header(title);
  page += fmt::format(
      "<main>\n<aside>\n<section class=\"card\" "
      "tabindex=\"0\"><h2>{}</h2>\n{}</section>\n{}</aside>\n"
      "<div class=\"cards\">\n<p class=\"faint\">{}</p>\n",
      markup_of(say("answers.questions")), questions, learners_card(cards),
      markup_of(say("answers.how")));
  for (const AnswerCard& card : cards) page += answer_card(card, asked);
  return std::move(page) + "</div>\n</main>\n" + script_for_html() + "</body>\n</html>\n";
}

}  // namespace grader
