// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/report/broken_rule.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/told.hpp>

#include <algorithm>
#include <string_view>

namespace grader {
namespace {

constexpr std::size_t told_sentence_bytes_max = 4000;
constexpr std::size_t detail_bytes_max = 64 * 1024;
constexpr std::size_t told_output_bytes_max = 16 * 1024;
constexpr std::size_t events_max = 2000;
constexpr std::size_t receipt_lines_max = 100;

void clean(std::string& text, std::size_t most_bytes) {
  std::string whole = printable(text);
  text = cut_bytes(whole, most_bytes);
  if (text.size() < whole.size()) text += "...";
}

// The last lines are the nearest to the failure.
void clean_output(std::string& text) {
  constexpr std::size_t half = told_output_bytes_max / 2 - 8;
  text = printable(text);
  const std::size_t tail = text.size() > told_output_bytes_max ? text.find('\n', text.size() - half)
                                                               : std::string::npos;
  if (tail != std::string::npos)
    text = std::string(cut_bytes(text, half)) + "..." + text.substr(tail);
  clean(text, told_output_bytes_max);
}

void clean_line(std::string& text) {
  text = one_line(text);
  clean(text, told_sentence_bytes_max);
}

void clean(std::vector<Step>& steps) {
  if (steps.size() > events_max) steps.erase(steps.begin(), steps.end() - events_max);
  for (Step& step : steps) clean_line(step.text);
}

// The last events tell the end of the story, which is where it went wrong.
void clean(std::vector<LifeEvent>& life) {
  if (life.size() > events_max) life.erase(life.begin(), life.end() - events_max);
  for (LifeEvent& event : life) {
    clean_line(event.event);
    clean_line(event.object);
    clean_line(event.from);
    clean_line(event.broken);
  }
}

void clean(Failure& failure) {
  clean(failure.steps);
  clean(failure.sentence, told_sentence_bytes_max);
  clean(failure.expression, told_sentence_bytes_max);
  clean(failure.expected, told_sentence_bytes_max);
  clean(failure.actual, told_sentence_bytes_max);
  clean_line(failure.file);
  clean(failure.detail, detail_bytes_max);
}

void clean(TestResult& test) {
  clean_line(test.title);
  clean(test.message, told_sentence_bytes_max);
  clean(test.misconception, told_sentence_bytes_max);
  clean(test.debrief, told_sentence_bytes_max);
  clean_line(test.capsule);
  clean_line(test.stub_file);
  clean_output(test.output);
  clean(test.warnings, told_sentence_bytes_max);
  clean(test.steps);
  clean(test.life);
  if (test.failure) clean(*test.failure);
}

void clean(Receipt& receipt) {
  std::map<std::string, std::string> taken;
  for (auto [place, name] : receipt.taken) {
    std::string told_place = place;
    clean_line(told_place);
    clean_line(name);
    taken[told_place] = name;
  }
  receipt.taken = std::move(taken);
  for (std::vector<std::string>* texts : {&receipt.left_out, &receipt.notes}) {
    if (texts->size() > receipt_lines_max) texts->resize(receipt_lines_max);
    for (std::string& text : *texts) clean_line(text);
  }
}

// A sentence may quote a line of the hidden test, as one about a conflict of borrows does.
std::string without_hidden_places(const std::string& sentence) {
  static constexpr std::string_view folder = "grader/hidden/";
  std::string text = sentence;
  for (std::size_t at = 0; (at = text.find(folder)) != std::string::npos;) {
    const std::size_t begin = text.find_last_of(" \n(\"'", at) + 1;  // 0 if there is none
    const std::size_t end = std::min(text.find_first_of(" \n;,)\"'", at), text.size());
    text.replace(begin, end - begin, say("report.hidden-place"));
  }
  return text;
}

// An explored or simulated run has numbered events in place of steps, and the test's own steps
// stand between them with the number 0. What the test found at the end quotes its check.
std::vector<Step> last_steps(const TestResult& test) {
  const Failure& failure = *test.failure;
  const bool is_quoted = std::any_of(test.moments.begin(), test.moments.end(),
                                     [](const Moment& moment) { return moment.kind == "found"; });
  std::vector<Step> told;
  for (const Step& step : failure.steps) {
    if (step.number == 0 && !step.text.starts_with(printed_mark)) told = {{0, step.text, 0}};
    if (step.number == 0 || step.number != failure.failing_step) continue;
    if (!is_quoted) told.push_back({step.number, without_hidden_places(step.text), 0});
    break;
  }
  return told;
}

// The words of the last step are a sentence of the specification, and values are what the learner's
// code made; the checks that were written around them are the test's own.
void redact(Failure& failure, const std::string& sentence, std::vector<Step> steps) {
  Failure told;
  told.sentence = sentence;
  told.steps = std::move(steps);
  told.failing_step = failure.failing_step;
  told.is_assertion = failure.is_assertion;
  const bool has_values = failure.actual != "false" && failure.actual != "true";
  if (has_values) {  // alone, a truth value says nothing
    told.expected = without_hidden_places(failure.expected);
    told.actual = without_hidden_places(failure.actual);
  }
  if (is_learners_file(failure.file)) {
    told.file = failure.file;
    told.line = failure.line;
  }
  failure = told;
}

void redact(TestResult& test) {
  test.title.clear();
  test.capsule.clear();
  test.output.clear();
  test.steps.clear();
  test.event_log.clear();
  test.debrief.clear();
  test.life.clear();
  test.timeline.clear();
  const std::string check = test.failure ? test.failure->expression : "";
  const bool quotes_check = !check.empty() && test.message.find(check) != std::string::npos;
  test.message = quotes_check ? say("report.hidden-check") : without_hidden_places(test.message);
  if (test.failure) redact(*test.failure, test.message, last_steps(test));
  test.moments.clear();
}

// What judge mode leaves of a hidden test. A refusal and a stub are about the learner's own text.
void withhold(TestResult& test) {
  test.duration_ms = 0;
  test.seed = 1;
  test.campaign.reset();
  test.broken_rule.clear();
  test.options.clear();
  test.choices.clear();
  test.threads.clear();
  if (!is_red(test.verdict) || test.verdict == Verdict::refused) return;
  if (test.message == say("intake.not-reached") && !test.failure) return;
  test.message = verdict_sentence(test.verdict);
  test.failure.reset();
}

void settle_rule(TestResult& test) {
  if (test.verdict != Verdict::wrong) return;
  test.broken_rule = rule_that_broke(test);
  if (test.failure && is_failed_assertion(test.message)) test.failure->is_assertion = true;
}

}  // namespace

RunResult told(const RunResult& run) {
  RunResult copy = run;
  clean(copy.receipt);
  for (LabResult& lab : copy.labs) {
    for (std::string& file : lab.added_files) clean_line(file);
    for (TaskResult& task : lab.tasks) {
      for (TestResult& test : task.tests) {
        settle_rule(test);
        const bool is_hidden = test.visibility == Visibility::hidden && run.tree != "solutions";
        if (is_hidden) redact(test);
        if (is_hidden && run.mode == "judge") withhold(test);
        clean(test);
      }
    }
  }
  return copy;
}

std::string verdict_sentence(Verdict verdict) {
  return say("explain.verdict-" + std::string(to_string(verdict)) + "-means");
}

bool is_learners_file(std::string_view file) {
  return file.starts_with("labs/") && file.find("/src/") != std::string_view::npos;
}

bool is_red(Verdict verdict) {
  return verdict != Verdict::pass && verdict != Verdict::not_implemented &&
         verdict != Verdict::skipped && verdict != Verdict::grader_error;
}

}  // namespace grader
