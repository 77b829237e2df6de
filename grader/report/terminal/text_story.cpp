// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The steps of a test and the lives of its objects, with the one that broke the rule marked.
#include <grader/course/catalogue.hpp>
#include <grader/course/translation.hpp>
#include <grader/report/drawings/idle_steps.hpp>
#include <grader/report/drawings/life_words.hpp>
#include <grader/report/drawings/moment_words.hpp>
#include <grader/report/terminal/text_parts.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <span>

namespace grader {
namespace {

constexpr std::size_t lines_max = 24;  // of one block, unless --verbose
constexpr std::size_t moments_max = 48;  // what a shrunk run comes to, with the test's own steps
constexpr std::size_t opening_lines = 3;
constexpr std::size_t object_columns_max = 24;
constexpr std::size_t later_lines_max = 2;  // of what a test did after its first failure

std::string lead(const Teller& teller, bool is_marked) {
  return is_marked ? "  " + teller.paint.bad(">>") + " " : "     ";
}

std::string tag(const Teller& teller, const std::string& words) {
  return "  " + teller.paint.bad("<- " + words);
}

// Which of `count` lines to show so that all that must stay do: the opening, what is wanted, and
// as much before it as there is room for.
std::set<std::size_t> chosen(std::size_t count, const std::set<std::size_t>& wanted) {
  std::set<std::size_t> lines;
  for (std::size_t i = 0; i < std::min(count, opening_lines); ++i) lines.insert(i);
  for (const std::size_t i : wanted)
    if (lines.size() < lines_max) lines.insert(i);
  const std::size_t last = wanted.empty() ? count - 1 : *wanted.rbegin();
  if (last + 1 < count) lines.insert(last + 1);
  for (std::size_t i = last + 1; i-- > 0 && lines.size() < lines_max;) lines.insert(i);
  return lines;
}

template <class LineOf>
std::string block(const Teller& teller, std::size_t count, const std::set<std::size_t>& wanted,
                  LineOf line_of, std::size_t most = lines_max) {
  std::string text;
  const bool is_whole = count <= most || teller.options.verbose;
  const std::set<std::size_t> shown = is_whole ? std::set<std::size_t>() : chosen(count, wanted);
  std::size_t left_out = 0;
  const auto tell_gap = [&] {
    if (left_out > 0) text += "     " + say("report.left-out", left_out) + "\n";
    left_out = 0;
  };
  for (std::size_t i = 0; i < count; ++i) {
    // The note about a gap takes a line too, so a single line is shown instead.
    const bool is_single = left_out == 0 && (i + 1 == count || shown.contains(i + 1));
    if (!is_whole && !shown.contains(i) && !is_single) {
      ++left_out;
      continue;
    }
    tell_gap();
    text += line_of(i) + "\n";
  }
  tell_gap();
  return text;
}

// A test goes on after a failed check. What it did from line `end` on is only counted.
template <class LineOf>
std::string block_up_to(const Teller& teller, std::size_t end, std::size_t count,
                        const std::set<std::size_t>& wanted, LineOf line_of) {
  if (teller.options.verbose || count - end <= later_lines_max)
    return block(teller, count, wanted, line_of);
  return block(teller, end, wanted, line_of) + "     " + say("report.left-out", count - end) + "\n";
}

// If the steps end in a long spin: its first two rounds and what led to them, which say more than
// its last rounds. Nothing otherwise.
std::set<std::size_t> start_of_spin(const std::vector<Step>& steps) {
  constexpr std::size_t period_max = 8;
  for (std::size_t period = 1; period <= period_max; ++period) {
    std::size_t second = steps.size();  // where the second round begins
    while (second > period && steps[second - 1].text == steps[second - 1 - period].text) --second;
    if (steps.size() - second < lines_max) continue;
    std::set<std::size_t> lines;
    for (std::size_t i = second + period; i-- > 0 && lines.size() < lines_max - opening_lines - 1;)
      lines.insert(i);
    return lines;
  }
  return {};
}

// Events of the objects that the broken ones came from or went to.
std::set<std::size_t> related(std::span<const LifeEvent> life) {
  std::set<std::string> objects;
  for (std::size_t i = life.size(); i-- > 0;) {
    const bool concerns = !life[i].broken.empty() || objects.contains(life[i].object);
    if (!concerns) continue;
    objects.insert(life[i].object);
    if (!life[i].from.empty()) objects.insert(life[i].from);
  }
  std::set<std::size_t> indices;
  for (std::size_t i = 0; i < life.size(); ++i)
    if (objects.contains(life[i].object) || objects.contains(life[i].from)) indices.insert(i);
  while (indices.size() > lines_max - opening_lines - 2) indices.erase(indices.begin());
  for (std::size_t i = 0; i < life.size(); ++i)
    if (!life[i].broken.empty()) indices.insert(i);
  return indices;
}

// So that the numbers of all steps stand below each other.
std::size_t number_width(const std::vector<Step>& steps) {
  std::size_t width = 3;
  for (const Step& step : steps) width = std::max(width, std::to_string(step.number).size());
  return width;
}

std::string step_line(const Teller& teller, const Step& step, std::size_t width, bool is_marked,
                      bool is_failing) {
  // In a simulated run the test's own steps stand between numbered events.
  const std::string begin =
      step.number == 0 ? std::string(width - 1, ' ') + "-- "
                       : fmt::format("{:>{}}. ", step.number, width);
  const std::size_t indent = 5 + begin.size();
  const auto lines = wrap(step.text, std::max<std::size_t>(teller.columns, indent + 30) - indent);
  std::string text = lead(teller, is_marked) + begin + lines.front();
  for (std::size_t i = 1; i < lines.size(); ++i) text += "\n" + std::string(indent, ' ') + lines[i];
  if (!is_failing) return text;
  const std::string words = say("report.failed-here");
  const std::size_t width_with_tag = indent + display_width(lines.back() + "  <- " + words);
  if (width_with_tag > teller.columns) text += "\n" + std::string(indent - 2, ' ');
  return text + tag(teller, words);
}

std::string life_line(const Teller& teller, const LifeEvent& event, std::size_t step_width,
                      std::size_t object_width) {
  const bool is_broken = !event.broken.empty();
  const std::string line =
      lead(teller, is_broken) + pad(say("report.step", event.step), step_width) + "  " +
      pad(shorten(event.object, object_width), object_width) + "  " + life_words(event);
  return is_broken ? line + tag(teller, say("report.broke-rule", translated(event.broken))) : line;
}

// Of a simulated run only a part is told.
std::string events_left_out(const TestResult& test) {
  const auto left_out = test.options.find("events not told"), all = test.options.find("events");
  const bool is_known = left_out != test.options.end() && all != test.options.end();
  if (test.moments.empty() || !is_known || left_out->second == "0") return "";
  return "     " + say("report.events-left-out", left_out->second, all->second) + "\n";
}

// A script, or a search without time, has all its events at 0 ms.
bool is_timeless(const TestResult& test) {
  const auto is_at_start = [](const Moment& moment) { return moment.at_us == 0; };
  return !test.moments.empty() && std::ranges::all_of(test.moments, is_at_start);
}

Step without_time(Step step) {
  const std::string time = " " + time_words(0) + "  ";
  if (step.text.starts_with(time)) step.text.erase(0, time.size());
  return step;
}

bool has_all_events(const TestResult& test) {
  const auto left_out = test.options.find("events not told");
  return left_out != test.options.end() && left_out->second == "0";
}

// An explored execution runs to its end after a failed check.
int failing_step_of(const TestResult& test) {
  if (!test.failure) return 0;
  const auto check = std::ranges::find_if(test.threads, [](const ThreadEvent& event) {
    return event.is_broken && event.name == "check";
  });
  const bool is_by_check = test.verdict == Verdict::wrong && check != test.threads.end();
  return is_by_check ? check->step : test.failure->failing_step;
}

// Removes them, and returns a line that says so.
std::string fold_idle_steps(const TestResult& test, int failing, std::vector<Step>& steps) {
  const std::set<int> idle = idle_steps(test.moments, test.choices);
  const std::size_t count = std::erase_if(steps, [&](const Step& step) {
    return step.number != failing && idle.contains(step.number);
  });
  return count == 0 ? "" : "     " + say("report.idle-steps", count) + "\n";
}

}  // namespace

std::string steps_block(const Teller& teller, const TestResult& test) {
  const bool has_failed = test.failure.has_value();
  std::vector<Step> steps =
      has_failed && !test.failure->steps.empty() ? test.failure->steps : test.steps;
  const int failing = failing_step_of(test);
  const std::string folded = teller.options.verbose ? "" : fold_idle_steps(test, failing, steps);
  const bool is_before_steps = has_failed && failing == 0 && !test.failure->expression.empty() &&
                               test.threads.empty() && test.moments.empty();
  if (steps.empty() || is_before_steps) return "";
  std::set<std::size_t> wanted;
  const auto is_failing = [&](std::size_t i) {
    return has_failed && steps[i].number == failing && failing != 0;
  };
  std::set<int> broken;  // both accesses of a race; what broke a rule together in a simulated run
  for (const ThreadEvent& operation : test.threads)
    if (operation.is_broken) broken.insert(operation.step);
  for (const Moment& moment : test.moments)
    if (moment.is_broken) broken.insert(moment.step);
  for (std::size_t i = 0; i < steps.size(); ++i)
    if (is_failing(i) || broken.contains(steps[i].number)) wanted.insert(i);
  const bool is_one_of_many = test.visibility == Visibility::hidden && test.steps.empty();
  const std::string words = say(is_one_of_many ? "report.hidden-step" : "report.steps");
  const std::string heading = "\n  " + teller.paint.strong(words) + "\n";
  const std::size_t width = number_width(steps);
  const bool has_time = !is_timeless(test);
  const auto line_of = [&](std::size_t i) {
    const Step step = has_time ? steps[i] : without_time(steps[i]);
    return step_line(teller, step, width, wanted.contains(i), is_failing(i));
  };
  std::size_t most = test.moments.empty() ? lines_max : moments_max;
  for (const Step& step : steps) most += step.text.starts_with(printed_mark) ? 1 : 0;
  if (!has_time && has_all_events(test)) most = steps.size();
  std::set<std::size_t> shown = wanted;
  if (wanted == std::set{steps.size() - 1}) shown.merge(start_of_spin(steps));
  if (test.moments.empty() && test.threads.empty() && wanted.size() == 1)
    return heading + block_up_to(teller, *wanted.begin() + 1, steps.size(), shown, line_of);
  return heading + block(teller, steps.size(), shown, line_of, most) + events_left_out(test) +
         folded;
}

std::string life_block(const Teller& teller, const TestResult& test) {
  const std::vector<LifeEvent>& life = test.life;
  if (life.empty()) return "";
  std::size_t object_width = 0;
  std::size_t step_width = 0;
  for (const LifeEvent& event : life) {
    object_width = std::max(object_width, display_width(event.object));
    step_width = std::max(step_width, display_width(say("report.step", event.step)));
  }
  object_width = std::min(object_width, object_columns_max);
  const std::string heading = "\n  " + teller.paint.strong(say("report.life")) + "\n";
  const auto line_of = [&](std::size_t i) {
    return life_line(teller, life[i], step_width, object_width);
  };
  const int failing = test.failure && test.threads.empty() ? test.failure->failing_step : 0;
  const auto later = std::ranges::find_if(life, [&](const auto& it) { return it.step > failing; });
  const std::span before(life.begin(), failing == 0 ? life.end() : later);
  if (before.empty()) return "";
  return heading + block_up_to(teller, before.size(), life.size(), related(before), line_of);
}

}  // namespace grader
