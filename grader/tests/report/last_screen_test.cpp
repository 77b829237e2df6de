// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Whatever a failure holds, the last screen of `run` has its verdict, its rule and its cause.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/report/terminal/screen.hpp>
#include <grader/tests/support/sample_run.hpp>

#include <catch2/catch.hpp>

#include <algorithm>
#include <random>
#include <utility>

using namespace grader;
using namespace grader::tests;

namespace {

constexpr int screen_rows = 35;
constexpr std::size_t rows_below_report = 5;

// Draws failures whose parts have any size. Every sentence is "NAME-begins ... NAME-ends".
class DrawnRuns {
 public:
  explicit DrawnRuns(unsigned seed) : random_(seed) {}

  RunResult next() {
    RunResult run = failing_run();
    fill(run.labs[0].tasks[0].tests[1]);
    if (up_to(2) == 0) return only_test(run, "1a.02");
    run.labs[0].tasks[1].tests[0].message += "\nWhat to do: " + sentence_of("advice", 30);
    const LabResult other = passing_run().labs[0];
    for (int i = up_to(4); i > 0; --i) run.labs.push_back(other);  // a long score
    return run;
  }

 private:
  int up_to(int most) { return static_cast<int>(random_() % static_cast<unsigned>(most + 1)); }

  std::string sentence_of(const std::string& name, int words_max) {
    std::string text = name + "-begins";
    for (int i = up_to(words_max); i > 0; --i) text += " word";
    return text + " " + name + "-ends";
  }

  std::string lines_named(const std::string& name, int lines_max) {
    std::string text;
    for (int i = up_to(1) * up_to(lines_max); i > 0; --i) text += sentence_of(name, 40) + "\n";
    return text;
  }

  void fill(TestResult& test) {
    constexpr Verdict verdicts[] = {Verdict::wrong, Verdict::wrong, Verdict::crash, Verdict::race};
    test.verdict = verdicts[up_to(3)];
    test.title = sentence_of("title", 25);
    test.message = sentence_of("cause", up_to(9) == 0 ? 600 : 50);
    test.broken_rule = up_to(1) == 0 ? "" : "own.shared-count";
    test.misconception = up_to(1) == 0 ? "" : sentence_of("compare", 70);
    test.output = lines_named("printed", 40);
    test.warnings = lines_named("warning", 10);
    Failure& failure = *test.failure;
    failure.expression = sentence_of("check", 40);
    failure.expected = sentence_of("expected", up_to(3) == 0 ? 300 : 5);
    failure.actual = sentence_of("actual", up_to(3) == 0 ? 300 : 5);
    failure.detail = lines_named("detail", 60);
    failure.failing_step = 1 + up_to(80);
    failure.steps.clear();
    for (int i = 1, last = failure.failing_step + up_to(5); i <= last; ++i)
      failure.steps.push_back({i, sentence_of(i == failure.failing_step ? "last" : "step", 35), 0});
    if (up_to(1) == 0) test.life.clear();
  }

  std::mt19937 random_;
};

std::string last_screen_of(const RunResult& run) {
  ReportOptions options;
  options.screen_rows = screen_rows;
  const std::vector<std::string> rows =
      lines_of(wrap_screen(text_report(run, sample_course(), options), 100));
  std::string screen;
  const std::size_t shown = std::min(rows.size(), screen_rows - rows_below_report);
  for (std::size_t i = rows.size() - shown; i < rows.size(); ++i) screen += rows[i] + "\n";
  return screen;
}

// True if a sentence of this name lacks its beginning, or lacks its end and has no dots instead.
bool is_torn(const std::string& screen, const std::string& name) {
  bool is_open = false;
  for (const std::string& line : lines_of(screen)) {
    if (has(line, name + "-begins") && std::exchange(is_open, true)) return true;
    if (has(line, name + "-ends") && !std::exchange(is_open, false)) return true;
    if (line.ends_with("...")) is_open = false;
  }
  return is_open;
}

}  // namespace

TEST_CASE("last screen: it has the verdict, rule and cause of the first failure, of any size") {
  load_catalogue(PATINA_ROOT);
  DrawnRuns runs(1);
  for (int i = 0; i < 200; ++i) {
    const RunResult run = runs.next();
    const TestResult& test = *most_direct_failure(run);
    const std::string screen = last_screen_of(run);
    INFO(screen);
    const std::size_t start = screen.find("FAIL 1a.02 " + std::string(to_string(test.verdict)));
    REQUIRE(start != std::string::npos);
    for (const char* part : {"cause-begins", "last-begins", "failed here", "box_moves.cpp:45"})
      REQUIRE(has(screen, part));
    if (run.labs[0].tasks.size() > 1) REQUIRE(has(screen, "advice-ends"));
    if (test.verdict == Verdict::wrong)
      REQUIRE(has(screen, (test.broken_rule.empty() ? test.rule : test.broken_rule) + " ("));
    for (const char* name : {"cause", "step", "last", "compare", "check"})
      REQUIRE_FALSE(is_torn(screen.substr(start), name));
  }
}

TEST_CASE("last screen: the whole report of a single test stands above its summary") {
  load_catalogue(PATINA_ROOT);
  ReportOptions options;
  options.screen_rows = 24;
  const std::string text = text_report(only_test(failing_run(), "1a.02"), sample_course(), options);
  CHECK(text.find("See it again") < text.rfind("FAIL 1a.02 WRONG"));
  CHECK(has(text, "Scroll up for the whole report"));
}

TEST_CASE("last screen: both marked steps stay, however far apart they are") {
  std::string steps = "  Steps\n  >> one access\n";
  for (int i = 0; i < 30; ++i) steps += "     another step\n";
  steps += "  >> the other  <- failed here\n     a later step\n";
  CHECK(fit_screen({{steps, 0, 3, Keeps::last_entries}}, 3, 80) ==
        "  Steps\n  >> one access\n  >> the other  <- failed here\n");
}

TEST_CASE("last screen: a test without a drawing leads to the simulated tests, unless they pass") {
  load_catalogue(PATINA_ROOT);
  Course course = sample_course();
  course.labs[0].tests[0].flavour = Flavour::sim;
  RunResult run = failing_run();
  run.labs[0].tasks[0].tests[1].life.clear();
  CHECK(has(text_report(only_test(run, "1a.02"), course, {}), "./grade show 1a "));
  CHECK_FALSE(has(text_report(run, course, {}), "./grade show 1a "));
}
