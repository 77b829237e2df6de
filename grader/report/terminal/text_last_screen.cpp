// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The end of a terminal's report, which stays on the screen: the first failure and the score. If
// they do not fit together, the failure is cut. The report of a single test then has the whole
// failure above the part that is cut, since no other command would print it.
#include <grader/course/catalogue.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/report/terminal/screen.hpp>
#include <grader/report/terminal/text_parts.hpp>

#include <algorithm>

namespace grader {
namespace {

// The way from a failure that was cut to its whole report, and to a drawing.
std::string ways_on(const Teller& teller, const TestResult& test, bool is_whole_above) {
  const std::vector<AgainCommand> commands = commands_for(teller, test);
  std::string text =
      is_whole_above ? say("report.whole-above") : say("report.whole", commands.front().command);
  const auto show = std::ranges::find_if(commands, [](const AgainCommand& again) {
    return again.command.starts_with("./grade show ");
  });
  if (show != commands.end()) text += "\n  " + say("report.drawing", show->command);
  return "  " + text + "\n\n";
}

}  // namespace

std::string last_screen(const Teller& teller, const std::string& score) {
  const TestResult* const first = most_direct_failure(teller.run);
  if (first == nullptr) return score;
  constexpr int spare_rows = 5;  // the prompt's, and those of a search for a memory error
  constexpr int rows_min = 12;
  constexpr std::size_t build_rows_max = 6;
  const auto rows = [&](const std::string& text) {
    return static_cast<int>(rows_of(text, teller.columns));
  };
  const std::string whole = failure_story(teller, *first) + "\n";
  const std::string build = build_beside(teller, *first);  // it often has the same cause
  const int screen = teller.options.screen_rows;
  if (screen == 0 || rows(whole + build + score) + spare_rows <= screen)
    return whole + build + score;
  const bool is_score_last = rows(build + score) <= screen / 4;  // else too little room is left
  const bool is_alone = tests_of(teller.run).size() == 1;
  const std::string before = (is_alone ? whole : "") + (is_score_last ? "" : score + "\n");
  const std::string after =
      ways_on(teller, *first, is_alone) +
      fit_screen({{build, 0, build_rows_max}}, build_rows_max, teller.columns) +
      (is_score_last ? score : "");
  ReportOptions cut = teller.options;
  cut.rows = std::max(screen - spare_rows - rows(after), rows_min);
  const Teller brief{teller.run, teller.course, cut, teller.paint, teller.columns};
  return before + failure_story(brief, *first) + after;
}

}  // namespace grader
