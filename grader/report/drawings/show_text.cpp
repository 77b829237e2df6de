// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/report/broken_rule.hpp>
#include <grader/report/drawings/drawing.hpp>
#include <grader/report/drawings/moment_words.hpp>
#include <grader/report/drawings/show.hpp>
#include <grader/report/drawings/sim_drawing.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/step_command.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace grader {
namespace {

std::string place_of(const CapsuleEvent& failure) {
  if (failure.file.empty()) return "";
  return failure.line == 0 ? failure.file : fmt::format("{}:{}", failure.file, failure.line);
}

std::string line_of(const CapsuleEvent& event, bool has_time) {
  if (is_moment(event))
    return numbered_line(moment_of(event), has_time) + broke_words(event) + "\n";
  if (event.kind == "step" && event.step == 0) return fmt::format("  -- {}\n", event.text);
  if (event.kind == "step") return fmt::format("{:>3}. {}\n", event.step, event.text);
  if (is_operation(event))
    return fmt::format("{}{:>3}. {}\n", is_broken(event) ? ">>" : "  ", event.step,
                       words_of(event));
  const char* const lead = is_broken(event) ? "  >> " : "     ";
  if (event.kind != "fail") return fmt::format("{}{}\n", lead, words_of(event));
  return fmt::format("{}{}\n", lead, say("show.failed-here", event.text));
}

// The other end of "synchronizes with": at the release, which steps it leads to.
std::string arrow_from(const CapsuleEvent& release, const Capsule& capsule) {
  std::string steps;
  for (const CapsuleEvent& event : capsule.events)
    if (is_operation(release) && event.syncs != 0 && event.syncs == release.step)
      steps += (steps.empty() ? "" : ", ") + std::to_string(event.step);
  return steps.empty() ? "" : say("show.arrow-from", steps);
}

// The line of code that an event names. A capsule may come from anybody: no file outside of the
// course is read.
std::string code_of(const CapsuleEvent& event, const std::filesystem::path& root) {
  const std::filesystem::path file = std::filesystem::path(event.file).lexically_normal();
  if (event.line == 0 || file.empty() || file.is_absolute() || *file.begin() == "..") return "";
  if (!std::filesystem::is_regular_file(root / file)) return "";
  const std::vector<std::string> lines = lines_of(read_text(root / file));
  if (event.line > lines.size()) return "";
  const std::string& line = lines[event.line - 1];
  const std::size_t start = line.find_first_not_of(" \t");
  return start == std::string::npos ? "" : printable(line.substr(start));
}

std::string listed_events(const Capsule& capsule) {
  std::string text;
  const bool has_time = does_time_pass(capsule);
  const std::vector<std::int64_t> left_out = left_out_before(capsule);
  for (std::size_t i = 0; i < capsule.events.size(); ++i) {
    std::string line = line_of(capsule.events[i], has_time);
    const std::string arrow = arrow_from(capsule.events[i], capsule);
    if (!arrow.empty()) line.insert(line.size() - 1, arrow);
    if (left_out[i] > 0) text += "       " + say("show.events-left-out", left_out[i]) + "\n";
    text += line;
  }
  if (capsule.events.empty()) text += say("show.no-events") + "\n";
  return text;
}

}  // namespace

std::string event_text(const Capsule& capsule, std::size_t index,
                       const std::filesystem::path& root) {
  const CapsuleEvent& event = capsule.events[index];
  std::string text = line_of(event, does_time_pass(capsule));
  const std::string code = code_of(event, root);
  if (!code.empty()) text += fmt::format("         | {}\n", code);
  return text;
}

std::vector<std::pair<std::string, std::string>> facts_of(const Capsule& capsule,
                                                          const Course& course) {
  std::vector<std::pair<std::string, std::string>> facts;
  const auto add = [&](const std::string& label, const std::string& value) {
    if (!value.empty()) facts.emplace_back(label, value);
  };
  if (const CapsuleEvent* failure = failure_of(capsule)) {
    add(say("report.check"), failure->expression);
    add(say("report.expected"), failure->expected);
    add(say("report.actual"), failure->actual);
    add(say("report.where"), place_of(*failure));
  }
  if (failure_of(capsule) == nullptr) {
    add(say("report.rule-of-test"), rule_in_words(course, capsule.rule));
  } else {
    const RuleFacts rules = rule_facts(course, {capsule.rule, capsule.broken_rule, false});
    add(rules.label, rules.broken);
    add(say("report.rule-of-test"), rules.about);
  }
  for (const auto& [name, value] : capsule.options) add(name, value);
  add(say("show.seed"), std::to_string(capsule.seed));
  return facts;
}

std::string replay_command(const Capsule& capsule) {
  std::string command = "./grade run " + capsule.test;
  if (capsule.tree != "labs") command += " --tree " + capsule.tree;
  if (capsule.base != "auto") command += " --base " + capsule.base;
  if (capsule.sanitize != "none") command += " --sanitize " + capsule.sanitize;
  if (capsule.seed != 1) command += " --seed " + std::to_string(capsule.seed);
  return command;
}

std::string show_text(const Capsule& capsule, const Course& course, const std::string& event_log) {
  std::string text = fmt::format("{} {}  {}\n", capsule.test, capsule.verdict, capsule.title);
  if (!capsule.message.empty()) text += capsule.message + "\n";
  text += "\n";
  text += event_log.empty() ? listed_events(capsule) : event_log;
  text += "\n";
  for (const auto& [label, value] : facts_of(capsule, course)) {
    std::string shown = value;
    std::replace(shown.begin(), shown.end(), '\n', ' ');
    text += fmt::format("{}: {}\n", label, shown);
  }
  const std::string step = step_command(capsule, course);
  return text + replay_command(capsule) + "\n" + (step.empty() ? "" : step + "\n");
}

}  // namespace grader
