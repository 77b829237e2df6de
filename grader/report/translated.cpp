// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/report/translated.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/report/drawings/moment_words.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>

namespace grader {
namespace {

void translate(std::string& text) {
  if (!text.starts_with(printed_mark)) text = translated(text);
}

// Translates the first occurrence of `words` in `text`, if the catalogue has an entry for them. The
// names of atomic operations have no entry, because they are code.
void translate_words(std::string& text, const std::string& words) {
  std::string id = "operation." + words;
  std::ranges::replace(id, ' ', '-');
  const std::size_t at = text.find(words);
  if (at != std::string::npos && has_sentence(id)) text.replace(at, words.size(), say(id));
}

// A step of an explored run is "thread 1: NAME OBJECT = VALUE (ORDER): NOTE  FILE:LINE".
void translate(std::string& text, const ThreadEvent& event) {
  const std::string lead = fmt::format("thread {}: ", event.thread);
  if (!text.starts_with(lead)) return;
  const std::size_t place = event.file.empty() ? std::string::npos : text.rfind("  " + event.file);
  const std::string after = place == std::string::npos ? "" : text.substr(place);
  std::string words = text.substr(0, place).substr(lead.size());
  if (const std::size_t note = words.find(": "); note != std::string::npos)
    words = words.substr(0, note + 2) + translated(words.substr(note + 2));
  translate_words(words, event.name);
  translate_words(words, event.object.substr(0, event.object.find(' ')));
  for (const char* const phrase : {"not exchanged", "synchronizes with step", "wakes thread"})
    translate_words(words, phrase);
  text = say("operation.of-thread", event.thread, words) + after;
}

void translate(std::vector<Step>& steps, const TestResult& test) {
  std::map<int, const ThreadEvent*> operations;
  for (const ThreadEvent& event : test.threads) operations[event.step] = &event;
  std::map<int, const Moment*> by_number;
  for (const Moment& moment : test.moments)
    if (moment.kind != "step") by_number[moment.step] = &moment;
  for (Step& step : steps) {
    if (step.number != 0 && by_number.contains(step.number))
      step.text = one_line(moment_line(*by_number[step.number]));
    else if (step.number != 0 && operations.contains(step.number))
      translate(step.text, *operations[step.number]);
    else
      translate(step.text);
  }
}

void translate(TestResult& test) {
  translate(test.title);
  translate(test.message);
  translate(test.misconception);
  translate(test.steps, test);
  if (test.failure) translate(test.failure->steps, test);
}

}  // namespace

RunResult translated(RunResult run) {
  if (current_translation().is_empty()) return run;
  for (LabResult& lab : run.labs) {
    for (TaskResult& task : lab.tasks) {
      translate(task.title);
      for (TestResult& test : task.tests) translate(test);
    }
  }
  return run;
}

Capsule translated(Capsule capsule) {
  translate(capsule.title);
  translate(capsule.message);
  for (CapsuleEvent& event : capsule.events)
    if (event.kind == "step" || event.kind == "fail") translate(event.text);
  return capsule;
}

}  // namespace grader
