// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/step_command.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/terminal/failure_facts.hpp>
#include <grader/report/terminal/screen.hpp>
#include <grader/report/terminal/text_parts.hpp>
#include <grader/report/told.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace grader {
namespace {

constexpr std::size_t detail_head_lines = 24;
constexpr std::size_t detail_tail_lines = 12;
constexpr std::size_t output_head_lines = 8;
constexpr std::size_t output_tail_lines = 8;
constexpr std::size_t line_columns_max = 500;
constexpr std::size_t sentence_values_max = 60;

// A terminal would break a long line inside a word, and go on without the bar.
std::string barred_line(const Teller& teller, const std::string& line, bool is_prose) {
  const std::size_t room = teller.columns - 10;
  if (!is_prose || display_width(line) <= room + 4) return "    | " + line + "\n";
  std::string text;
  for (const std::string& part : wrap(line, room))
    text += (text.empty() ? "    | " : "    |     ") + part + "\n";
  return text;
}

// A long text with a bar before each line, so that it can't be taken for ours.
std::string quoted(const Teller& teller, const std::string& heading, const std::string& body,
                   std::size_t head_lines, std::size_t tail_lines, bool is_prose = false) {
  if (body.find_first_not_of(" \n\t") == std::string::npos) return "";
  const Excerpt cut = head_and_tail(body, head_lines, tail_lines);
  std::string text = "\n  " + teller.paint.strong(heading) + "\n";
  const auto append = [&](const std::string& part) {
    for (const std::string& line : lines_of(part))
      text += barred_line(teller, shorten(line, line_columns_max), is_prose);
  };
  append(cut.head);
  if (cut.left_out_lines > 0) text += "    | " + say("report.left-out", cut.left_out_lines) + "\n";
  append(cut.tail);
  return text;
}

// Of a check such as `log.size() == 3`, the side whose value the test has looked at. It is empty
// for other checks, and if a value is too long for a sentence.
std::string compared_value(const Failure& failure) {
  constexpr std::string_view equals = " == ";
  const std::size_t at = failure.expression.find(equals);
  if (at == std::string::npos || at != failure.expression.rfind(equals)) return "";
  const std::string left = failure.expression.substr(0, at);
  const std::string values = failure.actual + failure.expected;
  const bool is_outermost = std::ranges::count(left, '(') == std::ranges::count(left, ')');
  const bool is_short = values.size() <= sentence_values_max && !has(values, "\n");
  return is_outermost && is_short && failure.actual != failure.expected ? left : "";
}

// The stored message stays as it is, because capsules and the kill matrix hold it. A check without
// an expected value, such as CHECK_THROWS, is no condition.
std::string first_sentence(const TestResult& test) {
  if (!test.failure || test.failure->expected.empty()) return test.message;
  const Failure& failure = *test.failure;
  if (test.message != say("judge.check", failure.expression)) return test.message;
  const std::string value = compared_value(failure);
  if (value.empty()) return say("report.expected-check", failure.expression);
  return say("report.expected-value", value, failure.expected, failure.actual);
}

// In judge mode the base is not that of whoever will type the command.
std::string step_command_for(const Teller& teller, const TestResult& test, std::size_t columns) {
  Capsule capsule;
  capsule.test = test.id;
  capsule.verdict = to_string(test.verdict);
  capsule.tree = teller.run.tree;
  if (teller.run.mode != "judge") capsule.base = teller.run.asked_base;
  capsule.seed = test.seed;
  capsule.choices = test.choices;
  return test.needs_checked ? "" : step_command(capsule, teller.course, columns);
}

// For a screen, which has no room for the other commands, and would break a longer line.
std::string step_offer(const Teller& teller, const TestResult& test) {
  const std::size_t taken = std::min(teller.columns, display_width(say("step.offer", "")) + 2);
  const std::string command = step_command_for(teller, test, teller.columns - taken);
  return command.empty() ? "" : "  " + say("step.offer", command) + "\n";
}

// False if the task has no public simulated test, or this run shows that none of them fails.
bool may_fail_in_simulation(const Teller& teller, const std::string& task) {
  const Task* const entry = teller.course.task(task);
  if (entry == nullptr) return false;
  return std::ranges::any_of(teller.course.tests_of(*entry), [&](const Test* test) {
    if (test->is_hidden || test->flavour != Flavour::sim) return false;
    const TestResult* const result = result_of(teller.run, test->id);
    return result == nullptr || is_red(result->verdict);
  });
}

std::string again(const Teller& teller, const TestResult& test) {
  const auto commands = commands_for(teller, test);
  if (commands.empty()) return "";
  std::size_t width = 0;
  for (const AgainCommand& entry : commands)
    if (!has(entry.command, ";")) width = std::max(width, entry.command.size());  // no schedule
  std::string text = "\n  " + teller.paint.strong(say("report.again")) + "\n";
  for (const AgainCommand& entry : commands)
    text += fmt::format("    {}  {}\n", pad(entry.command, width), entry.about);
  return text;
}

}  // namespace

std::vector<AgainCommand> commands_for(const Teller& teller, const TestResult& test) {
  // In judge mode they are for whoever handed in the code, and has it and no hidden test.
  const bool is_handed_in = teller.run.mode == "judge";
  std::string code = teller.run.tree == "labs" ? "" : " --tree " + teller.run.tree;
  if (teller.run.asked_base != "auto" && !is_handed_in) code += " --base " + teller.run.asked_base;
  std::string options = code;
  if (teller.run.sanitize != "none") options += " --sanitize " + teller.run.sanitize;
  if (test.seed != 1) options += " --seed " + std::to_string(test.seed);
  std::vector<AgainCommand> commands;
  // Every verb has a sentence about itself, and a verb that is not there has none.
  const auto add = [&](const std::string& verb, const std::string& what) {
    if (has_sentence(verb + ".about"))
      commands.push_back({"./grade " + what, say("report.again-" + verb)});
  };
  const Test* const entry = teller.course.test(test.id);
  const bool is_hidden = test.visibility == Visibility::hidden && teller.run.tree != "solutions";
  const bool has_run = test.verdict != Verdict::build && test.verdict != Verdict::refused;
  const bool is_compiled_only = entry != nullptr && entry->flavour == Flavour::compile;
  // A failure that only more seeds than usual have found is in the capsule; the test may pass.
  const bool is_rare = test.campaign && test.campaign->is_asked && !test.capsule.empty();
  const std::string seeds = is_rare ? " --seeds " + std::to_string(test.campaign->seeds) : "";
  const bool is_elsewhere = is_handed_in && is_hidden && entry != nullptr;
  const std::string run = "run " + (is_elsewhere ? entry->sibling : test.id) + options + seeds;
  if (test.needs_checked) {  // the other commands would show another failure
    add("run", run + " --checked");
    return commands;
  }
  add("run", run);
  const bool may_be_memory_error = test.verdict == Verdict::wrong || test.verdict == Verdict::crash;
  if (may_be_memory_error && teller.run.tree == "labs" && !is_handed_in &&
      !is_compiled_only && teller.run.sanitize == "none")
    commands.push_back({"./grade " + run + " --sanitize asan", say("recheck.offer-asan")});
  const std::string show = "show " + (is_rare ? test.capsule : test.id + options);
  const bool has_drawing = !test.life.empty() || !test.threads.empty() || !test.moments.empty();
  if (!is_hidden && has_drawing) add("show", show);
  if (!has_drawing && has_run && !is_handed_in && may_fail_in_simulation(teller, test.task))
    commands.push_back({"./grade show " + test.task + options, say("report.again-simulated")});
  if (!is_hidden && !test.moments.empty())
    commands.push_back({"./grade " + show + " --all", say("report.again-all")});
  if (const std::string step = step_command_for(teller, test, step_columns_max); !step.empty())
    commands.push_back({step, say("step.again")});
  if (!is_hidden && has_run && !is_compiled_only)
    add("debug", is_rare ? "replay " + test.capsule + " --gdb" : "debug " + test.id + code);
  if (!test.capsule.empty()) add("replay", "replay " + test.capsule);
  if (!teller.course.syllabus.without_hints.contains(test.task)) add("hint", "hint " + test.task);
  return commands;
}

std::string headline(const Teller& teller, const TestResult& test) {
  if (!test.title.empty()) return test.title;
  const Test* entry = teller.course.test(test.id);
  if (test.visibility == Visibility::hidden && entry != nullptr)
    return say("report.hidden-title", test.rule, entry->sibling);
  return test.rule;
}

std::string detail_block(const Teller& teller, const TestResult& test) {
  return quoted(teller, say(test.verdict == Verdict::build ? "report.compiler" : "report.detail"),
                test.failure ? test.failure->detail : "", detail_head_lines, detail_tail_lines,
                test.verdict == Verdict::wrong);
}

std::string warnings_block(const Teller& teller, const TestResult& test) {
  // For `if (x = y)`, GCC suggests more parentheses, which would silence it and keep the bug.
  constexpr std::string_view misleading = "suggest parentheses around assignment";
  std::string warnings;
  for (const std::string& line : lines_of(test.warnings)) {
    const std::size_t at = line.find(misleading);
    warnings += line.substr(0, at) + (at == std::string::npos ? "" : say("report.assigns")) + "\n";
  }
  return quoted(teller, say("report.warnings"), warnings, output_head_lines, output_tail_lines);
}

std::string failure_story(const Teller& teller, const TestResult& test) {
  std::string text = fmt::format("{} {} {}  ", mark(teller, test.verdict),
                                 teller.paint.strong(test.id), to_string(test.verdict));
  const std::size_t indent = 8 + test.id.size() + to_string(test.verdict).size();
  const std::size_t room = std::max<std::size_t>(teller.columns, indent + 20) - indent;
  const auto title = wrap(headline(teller, test), room);
  for (std::size_t i = 0; i < title.size(); ++i)
    text += (i == 0 ? "" : std::string(indent, ' ')) + teller.paint.strong(title[i]) + "\n";
  text += "\n";
  const std::size_t columns = std::max<std::size_t>(teller.columns - 2, 20);
  const std::string caution = test.caution.empty() ? "" : translated(test.caution) + "\n";
  for (const std::string& line : wrap(caution + first_sentence(test), columns))
    text += "  " + line + "\n";
  const std::string steps = steps_block(teller, test);
  const std::string life = life_block(teller, test);
  const std::vector<ScreenPart> facts = failure_facts(teller, test);
  const std::string detail = detail_block(teller, test);
  const std::string warnings = warnings_block(teller, test);
  const std::string printed =
      quoted(teller, say("report.printed"), test.output, output_head_lines, output_tail_lines);
  if (teller.options.rows == 0) {
    text += steps + life + "\n";
    for (const ScreenPart& fact : facts) text += fact.text;
    return text + detail + warnings + printed + again(teller, test);
  }
  // The state that a wrong answer is about says more than its older steps.
  const bool has_state = test.verdict == Verdict::wrong && test.life.empty();
  std::vector<ScreenPart> parts = {
      {text, 0, 6}, {steps, 2, 5, Keeps::last_entries}, {life, 3, 3, Keeps::last_entries}};
  parts.insert(parts.end(), facts.begin(), facts.end());
  parts.push_back({detail, has_state ? 2 : 4, has_state ? 9U : 5U, Keeps::first_entries});
  parts.push_back({warnings, 3, 3, Keeps::first_entries});
  parts.push_back({printed, 5, 3, Keeps::last_entries});
  parts.push_back({step_offer(teller, test), 0, 1, Keeps::all});
  return fit_screen(parts, static_cast<std::size_t>(teller.options.rows), teller.columns);
}

// Only an error with advice is worth the room: its message has a second line for that.
std::string build_beside(const Teller& teller, const TestResult& shown) {
  if (shown.verdict == Verdict::build || teller.options.verbose) return "";
  for (const TestResult* test : tests_of(teller.run)) {
    if (test->verdict != Verdict::build || !test->failure || !has(test->message, "\n")) continue;
    const std::string heading = say("report.also-build", test->id, place_of(*test->failure));
    std::string text = teller.paint.strong(heading) + "\n";
    for (const std::string& line : wrap(test->message, teller.columns - 2))
      text += "  " + line + "\n";
    return text + "\n";
  }
  return "";
}

std::string printed_by(const Teller& teller, const TestResult& test) {
  return quoted(teller, say("report.printed-by", test.id), test.output, output_head_lines,
                output_tail_lines);
}

std::string plain_story(const RunResult& run, const Course& course, const TestResult& test) {
  constexpr std::size_t no_wrapping = 100000;
  ReportOptions options;
  options.is_plain = true;
  return failure_story({run, course, options, Paint(false), no_wrapping}, test);
}

}  // namespace grader
