// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The page is a table on purpose: a table is read out, zoomed, searched and copied. The drawing is
// made of the cells' backgrounds (lines) and of words in boxes (events).
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/report/drawings/drawing.hpp>
#include <grader/report/drawings/moment_words.hpp>
#include <grader/report/drawings/show.hpp>
#include <grader/report/drawings/sim_drawing.hpp>
#include <grader/report/drawings/sim_overview.hpp>
#include <grader/report/drawings/sim_page.hpp>
#include <grader/report/page_frame.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/step_command.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace grader {
namespace {

std::string title_of(const Capsule& capsule) {
  return fmt::format("{} {} {}", capsule.test, capsule.verdict, capsule.title);
}

// Which lines cross a cell: up, down, left, right of its middle.
std::string classes_of(const Cell& cell) {
  std::string classes;
  if (cell.above == LifeState::alive) classes += " up";
  if (cell.above == LifeState::moved_from) classes += " up-moved";
  if (cell.below == LifeState::alive) classes += " down";
  if (cell.below == LifeState::moved_from) classes += " down-moved";
  if (cell.is_left) classes += " left";
  if (cell.is_right) classes += " right";
  if (cell.is_edge_above) classes += " edge-up";
  if (cell.is_edge_below) classes += " edge-down";
  return classes.empty() ? "" : " class=\"" + classes.substr(1) + "\"";
}

std::string event_word(const std::string& kind) {
  const std::string id = "show.cell-" + kind;
  return has_sentence(id) ? say(id) : kind;
}

// An operation with its object and value, and without its memory order and notes.
std::string short_words_of(const CapsuleEvent& event) {
  if (!is_operation(event)) return event_word(event.kind);
  // As in "load atomic 1 (strong) = 2 (seq_cst), synchronizes with step 2".
  const std::size_t order = event.text.find(" (", event.text.find(" = "));
  return event.text.substr(0, std::min(order, event.text.find_first_of(":,")));
}

// Empty unless it is a line of a lab's own files: a capsule may come from anybody.
std::string code_of(const CapsuleEvent& event, const Course& course) {
  const std::filesystem::path file = std::filesystem::path(event.file).lexically_normal();
  std::error_code error;
  if (event.line == 0 || !file.string().starts_with("labs/") ||
      !std::filesystem::is_regular_file(course.root / file, error))
    return "";
  const std::vector<std::string> lines = lines_of(read_text(course.root / file));
  return event.line <= lines.size() ? without_margins(lines[event.line - 1]) : "";
}

std::string cell_of(const Cell& cell, const Row& row) {
  std::string inner;
  if (!cell.kind.empty()) {
    const char* const before = cell.arrow == Arrow::ends_from_left ? "&#9654; " : "";
    const char* const after = cell.arrow == Arrow::ends_from_right ? " &#9664;" : "";
    inner = fmt::format("<span class=\"event{}\">{}{}{}</span>", row.is_broken ? " bad" : "",
                        before, markup_of(short_words_of(*row.event)), after);
  } else if (cell.arrow == Arrow::starts) {
    inner = "<span class=\"dot\" aria-hidden=\"true\"></span>";
  }
  return fmt::format("<td{}>{}</td>", classes_of(cell), inner);
}

std::string heading_of(const CapsuleEvent& event, bool has_time = false) {
  if (event.kind == "step" && (is_moment(event) || event.step == 0))
    return "<b>" + markup_of(event.text) + "</b>";
  if (event.kind == "step")
    return fmt::format("<b>{}</b> {}", markup_of(say("show.step", event.step)),
                       markup_of(event.text));
  if (event.kind == "fail")
    return fmt::format("<b class=\"bad\">&#10007; {}</b>",
                       markup_of(say("show.failed-here", event.text)));
  std::string words = markup_of(words_of(event));
  if (is_moment(event)) words = markup_of(moment_line(moment_of(event), has_time));
  if (is_moment(event) && is_broken(event)) words += markup_of(broke_words(event));
  if (is_operation(event) || is_moment(event))
    words = markup_of(say("show.step", event.step)) + " " + words;
  return is_broken(event) ? "<b class=\"bad\">&#10007; " + words + "</b>" : words;
}

// An operation's place is its line of code. The whole path is in the text form below.
std::string row_heading_of(CapsuleEvent event, const Course& course) {
  if (!is_operation(event) || event.line == 0) return heading_of(event);
  const std::string source = fmt::format(
      "<span class=\"source\"><code>{}</code> <small>{}:{}</small></span>",
      markup_of(code_of(event, course)),
      markup_of(std::filesystem::path(event.file).filename().string()), event.line);
  event.line = 0;
  return heading_of(event) + source;
}

std::string row_of(const Row& row, bool is_first_broken, const Course& course) {
  std::string classes = row.event->kind == "step" ? "step" : "";
  if (row.is_broken) classes += classes.empty() ? "broken" : " broken";
  std::string text = "<tr tabindex=\"-1\"";
  if (!classes.empty()) text += " class=\"" + classes + "\"";
  if (is_first_broken) text += " id=\"broken\"";
  text += "><th scope=\"row\">" + row_heading_of(*row.event, course) + "</th>";
  for (const Cell& cell : row.cells) text += cell_of(cell, row);
  return text + "</tr>\n";
}

std::string table_of(const Drawing& drawing, bool is_about_threads, const Course& course) {
  const char* const caption = drawing.lanes.empty() ? "show.caption-steps"
                              : is_about_threads    ? "show.caption-threads"
                                                    : "show.caption";
  std::string text = "<table>\n<caption>" + markup_of(say(caption)) + "</caption>\n<thead><tr>";
  text += "<th scope=\"col\">" + markup_of(say("show.what-happens")) + "</th>";
  for (const std::string& lane : drawing.lanes)
    text += "<th scope=\"col\" class=\"lane\">" + markup_of(lane) + "</th>";
  text += "</tr></thead>\n<tbody>\n";
  bool has_broken = false;
  for (const Row& row : drawing.rows) {
    text += row_of(row, row.is_broken && !has_broken, course);
    has_broken = has_broken || row.is_broken;
  }
  return text + "</tbody>\n</table>\n";
}

std::string drawing_section(const Capsule& capsule, const Course& course) {
  const Drawing drawing = draw(capsule);
  std::string text = "<section>\n<h2 id=\"drawing\">" + markup_of(say("show.drawing")) + "</h2>\n";
  if (drawing.rows.empty())
    return text + "<p>" + markup_of(say("show.no-events")) + "</p></section>\n";
  if (!drawing.lanes.empty())
    text += "<p>" +
            markup_of(say(is_about_threads(capsule) ? "show.legend-threads" : "show.legend")) +
            "</p>\n";
  if (is_about_threads(capsule)) text += "<p>" + markup_of(say("step.code-as-now")) + "</p>\n";
  if (drawing.left_out_lanes + drawing.left_out_rows > 0)
    text += "<p>" + markup_of(say("show.left-out", drawing.left_out_lanes, drawing.left_out_rows)) +
            "</p>\n";
  text += "<div class=\"scroll\" role=\"region\" tabindex=\"0\" aria-labelledby=\"drawing\">\n" +
          table_of(drawing, is_about_threads(capsule), course) +
          "</div>\n<p class=\"keys\">" +
          markup_of(say("show.keys")) + "</p>\n";
  return text + "</section>\n";
}

// The text form: steps, and under each what happened during it.
std::string words_section(const Capsule& capsule) {
  std::string text = "<section aria-labelledby=\"words\">\n<h2 id=\"words\">" +
                     markup_of(say("show.words")) + "</h2>\n<ul class=\"steps\">\n";
  const bool has_time = does_time_pass(capsule);
  bool is_inner = false;
  const auto set_inner = [&](bool wants_inner) {
    if (wants_inner != is_inner) text += wants_inner ? "<li><ul>\n" : "</ul></li>\n";
    is_inner = wants_inner;
  };
  const std::vector<std::int64_t> left_out = left_out_before(capsule);
  for (std::size_t i = 0; i < capsule.events.size(); ++i) {
    const CapsuleEvent& event = capsule.events[i];
    set_inner(event.kind != "step" && event.kind != "fail");
    if (left_out[i] > 0)
      text += "<li>" + markup_of(say("show.events-left-out", left_out[i])) + "</li>\n";
    text += "<li>" + heading_of(event, has_time) + "</li>\n";
  }
  set_inner(false);
  return text + "</ul>\n</section>\n";
}

std::string facts_section(const Capsule& capsule, const Course& course) {
  std::string text = "<dl>\n";
  for (const auto& [label, value] : facts_of(capsule, course))
    text += fmt::format("<dt>{}</dt><dd>{}</dd>\n", markup_of(label), markup_of(value));
  text += fmt::format("<dt>{}</dt><dd><code>{}</code></dd>\n", markup_of(say("report.again")),
                      markup_of(replay_command(capsule)));
  if (const std::string step = step_command(capsule, course); !step.empty())
    text += fmt::format("<dd><code>{}</code></dd>\n", markup_of(step));
  return text + "</dl>\n";
}

}  // namespace

std::string show_page(const Capsule& capsule, const Course& course) {
  const bool is_green = capsule.verdict == "PASS";
  const bool has_broken = std::any_of(capsule.events.begin(), capsule.events.end(), is_broken);
  const bool is_run = is_simulated(capsule);
  const char* const tone = is_green ? "good" : "bad";
  std::vector<std::string_view> styles = {"show.css"};
  if (is_run) styles.emplace_back("run.css");
  std::string text = page_head(markup_of(title_of(capsule)), styles, true);
  if (has_broken)
    text += "<a class=\"skip\" href=\"#broken\">" + markup_of(say("show.skip")) + "</a>\n";
  text += page_header(fmt::format("<span class=\"badge {}\">{} {}</span> {} {}", tone,
                                  is_green ? "&#10003;" : "&#10007;", markup_of(capsule.verdict),
                                  markup_of(capsule.test), markup_of(capsule.title)));
  text += "<main>\n";
  if (!capsule.message.empty())
    text +=
        fmt::format("<p class=\"message banner {}\">{}</p>\n", tone, markup_of(capsule.message));
  const std::string facts = facts_section(capsule, course);
  if (is_run && does_time_pass(capsule)) text += overview_section(capsule);
  text += is_run ? run_section(capsule) + facts : facts + drawing_section(capsule, course);
  text += words_section(capsule);
  text += "</main>\n<script>\n";
  text += page_file("show.js");
  return text + "</script>\n</body>\n</html>\n";
}

}  // namespace grader
