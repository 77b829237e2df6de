// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/bench/bench.hpp>
#include <grader/engine/bench/learner_copy.hpp>
#include <grader/engine/bench/next_failure.hpp>
#include <grader/engine/bench/next_stub.hpp>
#include <grader/engine/bench/waits.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/report/printable.hpp>

#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cassert>
#include <chrono>
#include <map>
#include <set>

namespace grader {
namespace fs = std::filesystem;
namespace {

// The goals are in seconds, for a machine with two idle cores (docs/measuring.md).
constexpr double first_tests_goal_cpu_s = 60;
constexpr double first_demo_goal_s = 90;
constexpr double first_kv_goal_s = 30;

bool is_run_plainly(const Course& course, const Test& test) {
  const auto& modes = test.modes;
  return is_test_here(course, test) &&
         (modes.empty() || std::find(modes.begin(), modes.end(), "none") != modes.end());
}

// The last lines of a command's output say why it failed.
std::string end_of_output(const std::string& output) {
  constexpr std::size_t lines_max = 5;
  const std::vector<std::string> lines = lines_of(printable(output));
  std::string text;
  for (std::size_t at = lines.size() - std::min(lines.size(), lines_max); at < lines.size(); ++at)
    text += "\n    " + lines[at];
  return text;
}

// Checks that a run's JSON report shows all `tests` as passed. Returns the problem, or "" if none.
std::string fault_in_report(const nlohmann::json& report, const std::vector<const Test*>& tests) {
  std::map<std::string, const nlohmann::json*> results;
  for (const auto& lab : report.at("labs"))
    for (const auto& task : lab.at("tasks"))
      for (const auto& test : task.at("tests")) results[test.at("id").get<std::string>()] = &test;
  for (const Test* test : tests) {
    if (!results.contains(test->id)) return say("waits.no-verdict", test->id);
    const nlohmann::json& result = *results[test->id];
    const auto verdict = result.at("verdict").get<std::string>();
    if (verdict != "PASS")
      return say("waits.not-passed", test->id, verdict, result.value("message", ""));
  }
  return "";
}

// Times commands of the grader in a new copy of the course.
class TimedLearner {
 public:
  TimedLearner(const Course& course, fs::path grader)
      : course_(course), grader_(std::move(grader)), copy_(course) {}

  LearnerCopy& copy() { return copy_; }
  const fs::path& grader() const { return grader_; }

  // The command's stdin is empty, so an interactive command exits as soon as it shows its prompt.
  Wait time(const std::vector<std::string>& words, const std::vector<std::string>& options = {}) {
    os::Command command;
    command.arguments = {grader_.string()};
    command.arguments.insert(command.arguments.end(), words.begin(), words.end());
    command.arguments.insert(command.arguments.end(), options.begin(), options.end());
    command.folder = copy_.root();
    command.environment = {"CCACHE_DISABLE=1", "PATINA_ROOT=" + copy_.root().string()};
    const os::ProcessorTime before = os::processor_time();
    const auto start = std::chrono::steady_clock::now();
    const os::Completed completed = os::run_process(command);
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - start;
    Wait wait{fmt::format("{}", fmt::join(words, " ")), took.count(),
              os::processor_time().ours_seconds - before.ours_seconds, others_since(before, took),
              ""};
    if (completed.status != 0)
      wait.error = say("waits.exit", completed.status) + end_of_output(completed.output);
    return wait;
  }

  // Times `./grade run` with the arguments `what`. Every selected test has to pass.
  Wait time_run(std::vector<std::string> what) {
    std::vector<const Test*> tests = select(course_, what, false);
    std::erase_if(tests, [&](const Test* test) { return !is_run_plainly(course_, *test); });
    const fs::path file = copy_.root() / "report.json";
    fs::remove(file);
    what.insert(what.begin(), "run");
    Wait wait = time(what, {"--format", "json", "--out", file.string()});
    const auto report =
        nlohmann::json::parse(fs::exists(file) ? read_text(file) : "", nullptr, false);
    if (report.is_object()) {
      const std::string fault = fault_in_report(report, tests);
      if (!fault.empty()) wait.error = fault;
    } else if (wait.error.empty()) {
      wait.error = say("waits.no-report");
    }
    return wait;
  }

 private:
  const Course& course_;
  const fs::path grader_;
  LearnerCopy copy_;
};

// Times single tests first, and a run of the whole task last. That last run records that the task's
// final files pass. Without the record, the grader would judge this task again while the next task
// is being timed.
TaskWaits measure_task(const Course& course, const Task& task, TimedLearner& learner) {
  TaskWaits waits;
  waits.task = task.id;
  const auto has_failed = [&](const Wait& wait) {
    if (!wait.error.empty()) waits.error = say("waits.failed", wait.command, wait.error);
    return !wait.error.empty();
  };
  const std::vector<const Test*> tests = sample_tests(course, task);
  if (tests.empty()) {
    waits.error = say("waits.no-test");
    return waits;
  }
  waits.first_run = learner.time_run({task.id});
  if (has_failed(waits.first_run)) return waits;
  for (const Test* test : tests) {
    learner.copy().edit(task);
    waits.tests.push_back(learner.time_run({test->id}));
    if (has_failed(waits.tests.back())) return waits;
  }
  if (!task.is_project) waits.watch = measure_watch(course, task, learner.copy(), learner.grader());
  if (waits.watch && waits.watch->error.empty()) {
    waits.watch->next_failure_s = time_next_failure(course, task, learner.copy(), learner.grader());
    waits.watch->next_stub_s = time_next_stub(course, task, learner.copy(), learner.grader());
  }
  learner.copy().edit(task);
  if (waits.watch && !waits.watch->error.empty()) {
    waits.error = say("waits.failed", "watch " + waits.watch->test, waits.watch->error);
    return waits;
  }
  waits.whole_task = learner.time_run({task.id});
  has_failed(waits.whole_task);
  return waits;
}

WaitsResult result_on_this_machine() {
  WaitsResult result;
  result.processor = os::processor_name();
  result.processors = static_cast<int>(os::usable_processors().size());
  result.load_before = os::load();
  return result;
}

// Returns the lab. Throws UsageError if this copy of the course lacks the lab or its solutions.
const Lab& solved_lab(const Course& course, std::string_view id) {
  const Lab* const lab = course.lab(id);
  if (lab == nullptr) throw UsageError(say("waits.no-lab", id));
  if (!has_solutions(course, *lab)) throw UsageError(say("waits.no-solutions", id));
  return *lab;
}

// Times the first test run of a workshop participant, who has solved only the workshop's task.
Wait first_tests(const Course& course, const Lab& lab, const fs::path& grader) {
  TimedLearner learner(course, grader);
  for (const std::string& id : lab.workshop) learner.copy().solve(course.task_of(*course.test(id)));
  return learner.time_run(lab.workshop);
}

Wait first_kv(const Course& course, const Lab& lab, const fs::path& grader) {
  TimedLearner learner(course, grader);
  for (const Task& task : lab.tasks) learner.copy().solve(task);
  return learner.time({"play", lab.id, "kv"});
}

}  // namespace

const Wait& TaskWaits::slowest_test() const {
  assert(error.empty());
  assert(!tests.empty());
  return *std::max_element(tests.begin(), tests.end(),
                           [](const Wait& a, const Wait& b) { return a.wall_s < b.wall_s; });
}

std::vector<const Test*> sample_tests(const Course& course, const Task& task) {
  std::vector<const Test*> tests;
  std::set<Flavour> seen = {Flavour::compile};
  for (const Test* test : course.tests_of(task))
    if (!test->is_hidden && is_run_plainly(course, *test) && seen.insert(test->flavour).second)
      tests.push_back(test);
  return tests;
}

WaitsResult measure_waits(const Course& course, const std::vector<const Task*>& tasks,
                          const fs::path& grader, const Progress& progress) {
  std::vector<const Task*> done;  // every task of the course up to the last of `tasks`
  for (const Lab& lab : course.labs)
    for (const Task& task : lab.tasks) done.push_back(&task);
  while (!done.empty() && (tasks.empty() || done.back() != tasks.back())) done.pop_back();
  for (const Task* task : done) solved_lab(course, course.lab_of(*task).id);

  TimedLearner learner(course, grader);
  WaitsResult result = result_on_this_machine();
  for (const Task* task : done) {
    learner.copy().solve(*task);
    if (std::find(tasks.begin(), tasks.end(), task) == tasks.end()) continue;
    progress("bench", static_cast<int>(result.tasks.size()) + 1, static_cast<int>(tasks.size()),
             task->id);
    result.tasks.push_back(measure_task(course, *task, learner));
  }
  assert(result.tasks.size() == tasks.size());
  result.load_after = os::load();
  return result;
}

WaitsResult measure_first_waits(const Course& course, const fs::path& grader,
                                const Progress& progress) {
  const Lab& raft = solved_lab(course, "03");
  const Lab& mvcc = solved_lab(course, "04");
  solved_lab(course, "05");
  WaitsResult result = result_on_this_machine();
  progress("bench", 1, 3, say("waits.goal-lab-03"));
  const Wait tests = first_tests(course, raft, grader);
  progress("bench", 2, 3, say("waits.goal-demo"));
  const Wait demo = TimedLearner(course, grader).time({"demo"});
  progress("bench", 3, 3, say("waits.goal-kv"));
  const Wait kv = first_kv(course, mvcc, grader);
  result.firsts = {{"lab-03", tests, true, first_tests_goal_cpu_s},
                   {"demo", demo, false, first_demo_goal_s},
                   {"kv", kv, false, first_kv_goal_s}};
  result.load_after = os::load();
  return result;
}

}  // namespace grader
