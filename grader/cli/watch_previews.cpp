// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/cli/watch_previews.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/engine.hpp>
#include <grader/gradebook/progress.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/told.hpp>

#include <algorithm>

namespace grader {
namespace {

// What the previews after the first may cost together. A preview of one or two tests costs 1, and a
// longer one costs 2.
constexpr int further_effort_max = 4;
// The longest step of a core task has about 20 tests. The last step also has the generated tests,
// which are slow to compile, and no stub follows it.
constexpr std::size_t previewed_tests_max = 24;
constexpr std::size_t previewed_tests_of_last_step_max = 6;

std::vector<std::string> bare_lines_of(const std::filesystem::path& file) {
  std::vector<std::string> lines;
  if (has_content(file)) lines = lines_of(read_text(file));
  for (std::string& line : lines) line = without_margins(line);
  return lines;
}

}  // namespace

PreviewPlan::PreviewPlan(const Course& course) : course_(course) {
  for (const auto& [id, record] : LearnerProgress(course.root).tests())
    if (const Test* const test = course.test(id); test != nullptr && record.last != Verdict::build)
      latest_[id] = {record.last, test->rule};
}

// Code that does not compile says nothing about a test, so the result before it is kept.
void PreviewPlan::note(const RunResult& run) {
  for (const TestResult* test : tests_of(run)) {
    if (test->verdict == Verdict::build || test->verdict == Verdict::grader_error) continue;
    Latest& latest = latest_[test->id];
    if (test->verdict == Verdict::pass && is_red(latest.verdict)) fixed_rules_.insert(latest.rule);
    latest = {test->verdict, test->broken_rule.empty() ? test->rule : test->broken_rule};
    if (test->stub_line == 0) continue;
    const std::vector<std::string> lines = bare_lines_of(course_.root / test->stub_file);
    if (test->stub_line > lines.size()) continue;
    latest.stub_file = test->stub_file;
    latest.stub = lines[test->stub_line - 1];
  }
}

// The public tests that have not passed, up to the end of the first one's task.
PreviewPlan::Tests PreviewPlan::still_open(const Tests& watched, const Test* except) const {
  Tests open;
  for (const Test* test : watched) {
    if (test == except || test->is_hidden || !is_judged_here(*test, Sanitize::none)) continue;
    if (latest_.contains(test->id) && latest_.at(test->id).verdict == Verdict::pass) continue;
    if (!open.empty() && open.front()->task != test->task) break;
    open.push_back(test);
  }
  return open;
}

bool PreviewPlan::is_failing(const Test& test) const {
  return latest_.contains(test.id) && is_red(latest_.at(test.id).verdict);
}

bool PreviewPlan::still_has_its_stub(const Test& test) const {
  const auto found = latest_.find(test.id);
  if (found == latest_.end() || found->second.stub.empty()) return false;
  const Latest& latest = found->second;
  return std::ranges::count(bare_lines_of(course_.root / latest.stub_file), latest.stub) > 0;
}

bool PreviewPlan::has_lost_its_stub(const Test& test) const {
  return latest_.contains(test.id) && !latest_.at(test.id).stub.empty() &&
         !still_has_its_stub(test);
}

// The open tests up to the first one that is not expected to pass yet. That is a test of a later
// step of the page, or a test that the save cannot have helped.
PreviewPlan::Tests PreviewPlan::rest_of_step(const Tests& open, bool are_stubs_gone) {
  const Task& task = course_.task_of(*open.front());
  if (!steps_.contains(task.id)) steps_[task.id] = read_page_steps(course_, task);
  const PageSteps& steps = steps_.at(task.id);
  const int step = steps.of_test.at(open.front()->id);
  const std::size_t size_max =
      step == steps.last ? previewed_tests_of_last_step_max : previewed_tests_max;
  Tests tests;
  for (const Test* test : open) {
    tests.push_back(test);
    if (steps.of_test.at(test->id) > step || is_failing(*test) || tests.size() == size_max) break;
    if (!are_stubs_gone && still_has_its_stub(*test)) break;
  }
  return tests;
}

// A test that broke a rule which the save has fixed probably passes now. It is joined by the first
// test that had another cause.
PreviewPlan::Tests PreviewPlan::next_failures(const Tests& open,
                                              const std::set<std::string>& fixed_rules) const {
  const auto other = std::ranges::find_if(open, [&](const Test* test) {
    return !is_failing(*test) || !fixed_rules.contains(latest_.at(test->id).rule);
  });
  if (other == open.begin() || other == open.end() || (*other)->flavour != open.front()->flavour)
    return {open.front()};
  return {open.front(), *other};
}

PreviewPlan::Tests PreviewPlan::first(const Tests& watched, const Test& shown) {
  fixed_rules_.clear();
  effort_left_ = further_effort_max;
  const Tests open = still_open(watched);
  if (open.empty() || open.front() != &shown || !has_lost_its_stub(shown)) return {&shown};
  return rest_of_step(open, false);
}

PreviewPlan::Tests PreviewPlan::next(const Tests& watched) {
  const Tests open = still_open(watched);
  if (open.empty() || effort_left_ <= 0) return {};
  Tests tests =
      is_failing(*open.front()) ? next_failures(open, fixed_rules_) : rest_of_step(open, false);
  effort_left_ -= tests.size() > 2 ? 2 : 1;
  return tests;
}

std::vector<PreviewPlan::Tests> PreviewPlan::likely(const Tests& watched, const Test& shown) {
  std::vector<Tests> previews = {{&shown}};
  const Tests others = still_open(watched, &shown);
  if (others.empty()) return previews;
  if (!is_failing(shown))
    previews.push_back(rest_of_step(still_open(watched), true));
  else if (is_failing(*others.front()))
    previews.push_back(next_failures(others, {latest_.at(shown.id).rule}));
  else
    previews.push_back(rest_of_step(others, false));
  return previews;
}

}  // namespace grader
