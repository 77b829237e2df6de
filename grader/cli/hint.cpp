// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade hint 1b: the next of the three rungs of a task's hints, about the test that fails.
#include <grader/cli/arguments.hpp>
#include <grader/cli/ask.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/hint_steps.hpp>
#include <grader/course/hints.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/sources.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>
#include <grader/gradebook/hint_ladder.hpp>
#include <grader/report/terminal/screen.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <set>

namespace grader {

namespace {

const Task& task_meant(const Course& course, LearnerProgress& progress, const std::string& word) {
  if (!word.empty()) return task_named(course, word);
  const Task* task = where_now(course, progress);
  if (task == nullptr) throw UsageError(say("hint.all-done"));
  return *task;
}

std::vector<Rung> rungs_of(const Course& course, const Task& task) {
  auto hints = read_hints(course.root, course.lab_of(task));
  if (hints[task.id].empty() && has_solutions(course, course.lab_of(task)))
    throw CourseError(say("hint.none", course.lab_of(task).folder, task.id));
  return hints[task.id];
}

// The line breaks of hints.md suit no terminal, except those in code.
std::string rung_text(const Task& task, const Rung& rung, const std::set<std::string>& steps) {
  const std::string english = steps.empty() ? rung.text : text_about(rung, steps);
  const std::string markdown = current_translation().of_markdown(english);
  std::string text =
      say("hint.heading", task.id, rung.number, rungs_of_a_task, translated(rung.title)) + "\n\n";
  for (const std::string_view paragraph : paragraphs_of(markdown)) {
    const bool is_code = paragraph.starts_with("    ") || has(paragraph, "```");
    const std::size_t end = is_code ? 0 : paragraph.find_last_not_of('\n') + 1;
    text += squeezed(paragraph.substr(0, end));
    text += paragraph.substr(end);
  }
  return text + "\n\n";
}

// The first test of the task that has not passed; null if all have. A handout has no hidden tests.
const Test* test_in_work(const Course& course, LearnerProgress& progress, const Task& task) {
  const auto known = progress.tests();
  std::vector<const Test*> tests = course.tests_of(task);
  std::erase_if(tests, [&](const Test* test) { return !is_test_here(course, *test); });
  for (const Test* const test : tests) {
    const auto found = known.find(test->id);
    if (found != known.end() && found->second.last != Verdict::pass) return test;
  }
  // A test that runs only under a sanitizer never has a record.
  for (const Test* const test : tests) {
    const bool is_plain = test->modes.empty() || std::ranges::count(test->modes, "none") > 0;
    if (is_plain && !known.contains(test->id)) return test;
  }
  return nullptr;
}

// Without names, for every step.
std::string hints_seen(const Task& task, const std::vector<Rung>& rungs, const HintLadder& ladder,
                       const std::set<std::string>& names) {
  const int count = static_cast<int>(rungs.size());
  const int taken = std::min(ladder.seen(names), count);
  std::string text;
  for (int i = 0; i < taken; ++i) {
    const Rung& rung = rungs[static_cast<std::size_t>(i)];
    text += rung_text(task, rung, names.empty() ? ladder.steps_at(i + 1) : names);
  }
  return text + say("hint.seen", taken, count, task.id) + "\n";
}

std::string hints_asked_for(const Course& course, const std::string& word, bool only_seen) {
  LearnerProgress progress(course.root);
  const Task& task = task_meant(course, progress, word);
  const std::vector<Rung> rungs = rungs_of(course, task);
  if (rungs.empty()) return say("syllabus.no-hints", task.id) + "\n";
  const std::vector<HintStep> steps = read_hint_steps(course.root, course.lab_of(task))[task.id];
  HintLadder ladder(progress, task.id, steps);
  const Test* const named = course.test(word);
  if (only_seen && named == nullptr) return hints_seen(task, rungs, ladder, {});

  const Test* const test = named != nullptr ? named : test_in_work(course, progress, task);
  const std::set<std::string> names = steps_about(steps, test);
  const bool is_part = names != steps_about(steps, nullptr);
  std::string scope;
  if (is_part) scope = say("hint.of-step", test->id) + "\n";
  if (!is_part && named != nullptr) scope = say("hint.of-task", task.id) + "\n";
  if (only_seen) return scope + hints_seen(task, rungs, ladder, names);

  const int count = static_cast<int>(rungs.size());
  const int taken = std::min(ladder.seen(names), count);
  if (taken == count) return scope + say("hint.no-more", task.id, count) + "\n";
  // A hint is spent only on a task that was named.
  if (word.empty()) return say("hint.ask", task.id, taken, count) + "\n";
  std::string text = rung_text(task, rungs[static_cast<std::size_t>(taken)], names) + scope;
  ladder.take(names, taken + 1, seconds_now());
  text += taken + 1 < count ? say("hint.next", is_part ? word : task.id)
                            : say("hint.last", task.id);
  text += "\n";
  return progress.notice().empty() ? text : text + progress.notice() + "\n";
}

void hint(Context& context, const std::string& word, bool only_seen) {
  const Course& course = context.course();
  std::string text = hints_asked_for(course, word, only_seen);
  if (const Test* const test = course.test(word)) text = hint_for_test(course, *test) + "\n" + text;
  fmt::print("{}", wrap_screen(text, static_cast<std::size_t>(context.columns())));
}

}  // namespace

std::string hint_for_test(const Course& course, const Test& test, const std::string& broken_rule) {
  const Rule* const broken = broken_rule == test.rule ? nullptr : course.rule(broken_rule);
  const Rule& rule = broken != nullptr ? *broken : *course.rule(test.rule);
  std::string text = say(broken != nullptr ? "hint.broken-rule" : "hint.rule", test.id, rule.id,
                         translated(rule.sentence));
  text += "\n";
  if (has_sentence("evening.hint-" + test.id)) text += say("evening.hint-" + test.id) + "\n";
  const SourceTests sources = scan_tests(course.root, {course.lab_of(course.task_of(test))});
  if (const SourceTest* const source = sources.find(test.id); source != nullptr && !test.is_hidden)
    text += say("explain.test-source", source->file, source->line) + "\n";
  return text;
}

std::string take_next_hint(const Course& course, const Test& test) {
  return hints_asked_for(course, test.id, false);
}

void add_hint(Arguments& arguments, Context& context) {
  auto task = std::make_shared<std::string>();
  auto only_seen = std::make_shared<bool>(false);
  arguments.verb("hint", say("hint.about"))
      .operand("task", *task, say("hint.task"), "[TASK]")
      .flag("--seen", *only_seen, say("hint.only-seen"))
      .example(say("hint.example"))
      .action([&context, task, only_seen] { hint(context, *task, *only_seen); });
}

}  // namespace grader
