// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/bench/bench.hpp>
#include <grader/engine/bench/waits_report.hpp>
#include <grader/report/terminal/layout.hpp>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace grader {
namespace {

constexpr std::size_t task_id_columns = 6;
constexpr std::size_t wait_columns = 18;
constexpr std::size_t goal_columns = 36;

std::string wait_cell(const Wait& wait) {
  return pad(fmt::format("{:6.1f} {:6.1f}", wait.wall_s, wait.cpu_s), wait_columns);
}

std::string wait_units() {
  return pad(fmt::format("{:>6} {:>6}", say("waits.column-wall"), say("waits.column-cpu")),
             wait_columns);
}

// Ends a line of the table, and drops the spaces that pad its last cell.
std::string table_line(std::string cells) {
  cells.erase(cells.find_last_not_of(' ') + 1);
  return cells + "\n";
}

std::string busy_warning(double others) {
  if (others <= others_to_mention) return "";
  return "  " + say("bench.others", fmt::format("{:.1f}", others)) + "\n";
}

std::string task_lines(const TaskWaits& waits) {
  const std::string id = pad(waits.task, task_id_columns);
  if (!waits.error.empty()) return id + say("waits.error", waits.error) + "\n";
  double others = std::max(waits.first_run.others, waits.whole_task.others);
  for (const Wait& test : waits.tests) others = std::max(others, test.others);
  const Wait& slowest = waits.slowest_test();
  return id + wait_cell(slowest) + wait_cell(waits.whole_task) + wait_cell(waits.first_run) +
         slowest.command + "\n" + busy_warning(others);
}

std::string tasks_table(const std::vector<TaskWaits>& tasks) {
  std::string text = pad("", task_id_columns);
  for (const char* column : {"waits.column-test", "waits.column-whole", "waits.column-first"})
    text += pad(fmt::format("{:>13}", say(column)), wait_columns);
  text = table_line(text) + pad(say("waits.column-task"), task_id_columns) + wait_units() +
         wait_units() + wait_units() + say("waits.column-slowest") + "\n";
  for (const TaskWaits& waits : tasks) text += task_lines(waits);
  return text;
}

std::string watch_line(const std::string& task, const WatchWaits& watch) {
  const auto cell = [](std::optional<double> seconds) {
    return seconds ? fmt::format("{:.2f}", *seconds) : "-";
  };
  return fmt::format("{}{:13.2f}{:13.2f}{:>15}{:>13}     {}\n", pad(task, task_id_columns),
                     watch.wrong_edit_s, watch.typo_s, cell(watch.next_failure_s),
                     cell(watch.next_stub_s), watch.test);
}

std::string watch_table(const std::vector<TaskWaits>& tasks) {
  std::string rows;
  for (const TaskWaits& waits : tasks)
    if (waits.watch && waits.error.empty()) rows += watch_line(waits.task, *waits.watch);
  if (rows.empty()) return "";
  return fmt::format("\n{}{:>13}{:>13}{:>15}{:>13}     {}\n", pad("watch", task_id_columns),
                     say("waits.column-wrong"), say("waits.column-typo"), say("waits.column-next"),
                     say("waits.column-stub"), say("waits.column-shown")) +
         rows;
}

std::string firsts_table(const std::vector<FirstWait>& firsts) {
  std::string text = wait_units() + say("waits.column-command") + "\n";
  for (const FirstWait& first : firsts) {
    const Wait& wait = first.wait;
    if (wait.error.empty())
      text += wait_cell(wait) + wait.command + "\n" + busy_warning(wait.others);
    else
      text += say("waits.error", say("waits.failed", wait.command, wait.error)) + "\n";
  }
  return text;
}

std::string goal_line(const WaitGoal& goal) {
  const std::string title = pad(say("waits.goal-" + goal.id), goal_columns);
  const std::string bound = fmt::format("{:.3g} s", goal.goal_s);
  if (!goal.seconds) return title + pad("", 11) + say("bench.unjudged", bound) + "\n";
  return title + fmt::format("{:6.1f} s   ", *goal.seconds) +
         say(goal.is_met() ? "bench.met" : "bench.missed", bound) + "\n";
}

std::string goals_summary(const std::vector<WaitGoal>& goals) {
  std::size_t missed = 0;
  std::size_t unjudged = 0;
  for (const WaitGoal& goal : goals) {
    if (!goal.seconds) ++unjudged;
    if (goal.seconds && !goal.is_met()) ++missed;
  }
  std::string text;
  if (missed > 0) text += say("bench.some-missed", missed, goals.size()) + "\n";
  if (unjudged > 0) text += say("waits.some-unjudged", unjudged, goals.size()) + "\n";
  return text.empty() ? say("bench.all-met", goals.size()) + "\n" : text;
}

nlohmann::ordered_json wait_json(const Wait& wait) {
  return {{"command", wait.command},
          {"wall_s", wait.wall_s},
          {"cpu_s", wait.cpu_s},
          {"others", wait.others}};
}

nlohmann::ordered_json task_json(const TaskWaits& waits) {
  nlohmann::ordered_json all = {
      {"id", waits.task},    {"error", nullptr},      {"first_run", nullptr},
      {"one_test", nullptr}, {"whole_task", nullptr}, {"tests", nlohmann::ordered_json::array()}};
  all["watch"] = nullptr;
  if (!waits.error.empty()) {
    all["error"] = waits.error;
    return all;
  }
  all["first_run"] = wait_json(waits.first_run);
  all["one_test"] = wait_json(waits.slowest_test());
  all["whole_task"] = wait_json(waits.whole_task);
  for (const Wait& test : waits.tests) all["tests"].push_back(wait_json(test));
  if (waits.watch)
    all["watch"] = {{"test", waits.watch->test},
                    {"mutant", waits.watch->mutant},
                    {"wrong_edit_s", waits.watch->wrong_edit_s},
                    {"typo_s", waits.watch->typo_s},
                    {"next_failure_s", nullptr},
                    {"next_stub_s", nullptr}};
  if (waits.watch && waits.watch->next_failure_s)
    all["watch"]["next_failure_s"] = *waits.watch->next_failure_s;
  if (waits.watch && waits.watch->next_stub_s)
    all["watch"]["next_stub_s"] = *waits.watch->next_stub_s;
  return all;
}

nlohmann::ordered_json first_json(const FirstWait& first) {
  nlohmann::ordered_json all = {{"id", first.id}, {"error", nullptr}, {"wait", nullptr}};
  if (first.wait.error.empty())
    all["wait"] = wait_json(first.wait);
  else
    all["error"] = say("waits.failed", first.wait.command, first.wait.error);
  return all;
}

nlohmann::ordered_json goal_json(const WaitGoal& goal) {
  nlohmann::ordered_json all = {
      {"id", goal.id}, {"seconds", nullptr}, {"goal_s", goal.goal_s}, {"met", goal.is_met()}};
  if (goal.seconds) all["seconds"] = *goal.seconds;
  return all;
}

}  // namespace

std::string waits_text(const WaitsResult& result) {
  const bool is_of_edits = result.firsts.empty();
  std::string text = is_of_edits ? tasks_table(result.tasks) : firsts_table(result.firsts);
  text += watch_table(result.tasks) + "\n";
  const std::vector<WaitGoal> goals = goals_of(result);
  for (const WaitGoal& goal : goals) text += goal_line(goal);
  text += "\n" + say(is_of_edits ? "waits.legend" : "waits.legend-first") + "\n";
  text += say("waits.processors", result.processors) + "\n";
  text += say("bench.machine",
              result.processor.empty() ? say("bench.machine-unknown") : result.processor,
              fmt::format("{:.2f}", result.load_before), fmt::format("{:.2f}", result.load_after));
  return text + "\n" + goals_summary(goals);
}

std::string waits_json(const WaitsResult& result) {
  using Fields = nlohmann::ordered_json;
  Fields all = {{"format", 1},
                {"processor", result.processor},
                {"processors", result.processors},
                {"load", {result.load_before, result.load_after}},
                {"tasks", Fields::array()},
                {"first", Fields::array()},
                {"goals", Fields::array()},
                {"met", result.is_all_met()}};
  for (const TaskWaits& waits : result.tasks) all["tasks"].push_back(task_json(waits));
  for (const FirstWait& first : result.firsts) all["first"].push_back(first_json(first));
  for (const WaitGoal& goal : goals_of(result)) all["goals"].push_back(goal_json(goal));
  return all.dump(2, ' ', false, Fields::error_handler_t::replace) + "\n";
}

}  // namespace grader
