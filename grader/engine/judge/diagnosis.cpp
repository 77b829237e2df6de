// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/judge/diagnosis.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/object_store.hpp>
#include <grader/engine/judge/engine.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/report/told.hpp>

#include <algorithm>
#include <array>
#include <cstdlib>

namespace grader {
namespace {

constexpr int shown_warnings_max = 3;

// Explains a failed assertion of libstdc++, or returns "" for any other line. An example of `line`:
// "/usr/include/c++/16/optional:1251: ...: Assertion 'this->_M_is_engaged()' failed."
std::string library_sentence(const std::string& line) {
  const std::size_t at = line.rfind("Assertion '");
  if (at == std::string::npos || !has(line, "/c++/")) return "";
  const std::string condition = line.substr(at);
  if (has(condition, "_M_is_engaged")) return say("checked.optional");
  if (has(condition, "get() != pointer()") || has(line, "__shared_ptr_deref"))
    return say("checked.null");
  if (has(condition, "empty()")) return say("checked.empty");
  if (has(line, "operator[]")) return say("checked.index");
  return say("checked.other", condition);
}

// If an assertion of the standard library has stopped the test, explains it and returns true.
bool explain_library_stop(TestResult& test) {
  std::vector<std::string> lines = lines_of(test.output);
  if (test.verdict != Verdict::crash || !test.failure || lines.empty()) return false;
  test.message = library_sentence(lines.back());
  test.output.erase(test.output.rfind(lines.back()));
  test.failure->sentence = test.message;
  test.failure->is_assertion = !test.message.empty();
  return test.failure->is_assertion;
}

// Warnings of these kinds are never the cause of a failure.
bool is_harmless_warning(const std::string& line) {
  const std::array names = {"[-Wmissing-field-initializers]", "[-Wunused-local-typedef",
                            "[-Wunused-label]", "[-Wcomment]", "[-Wextra-semi]"};
  return std::ranges::any_of(names, [&](const char* name) { return has(line, name); });
}

bool has_leaked(const TestResult& test) {
  if (test.verdict != Verdict::wrong || !test.failure) return false;
  return has(test.failure->expression, "bytes_leaked_by");
}

// Returns the result `plain`, with the stack trace of the leaked allocation added from the rerun
// under LeakSanitizer.
TestResult with_allocation(TestResult plain, const TestResult& sanitized) {
  if (sanitized.verdict == Verdict::leak && sanitized.failure && plain.failure)
    plain.failure->detail = sanitized.failure->detail;
  return plain;
}

// A task's tests also need code for the earlier tasks, and for each of those the grader chooses the
// learner's code or the reference. This function makes the rerun use the same choices as `run`. To
// choose again, the grader would first have to judge every earlier task under the sanitizer, which
// is slow.
void keep_base_of(const Course& course, const RunResult& run, Request& request) {
  const Lab& lab = course.lab_of(course.task_of(*request.tests.front()));
  if (request.base != Base::automatic || !has_solutions(course, lab)) return;
  request.base = Base::solutions;
  for (const auto& [task, tree] : run.base)
    if (tree == "labs") request.own_tasks.insert(task);
}

// Did the rerun find undefined behaviour? A failed library assertion counts only if it is in the
// learner's files. It may instead be in the test, for example if the test reads an empty optional
// that the learner's code returned. In that case the first run's report of a wrong answer is the
// better explanation.
bool explain_undefined(TestResult& test, Recheck check) {
  if (!test.failure) return false;
  if (check == Recheck::address_sanitizer) return test.verdict == Verdict::ub;
  test.needs_checked = true;
  return explain_library_stop(test) && is_learners_file(test.failure->file);
}

std::optional<RunResult> first_undefined(RunResult run, Recheck check) {
  for (const Visibility visibility : {Visibility::open, Visibility::hidden})
    for (LabResult& lab : run.labs)
      for (TaskResult& task : lab.tasks)
        for (TestResult& test : task.tests)
          if (test.visibility == visibility && explain_undefined(test, check))
            return only_test(run, test.id);
  return std::nullopt;
}

}  // namespace

void attach_warnings(const Course& course, const Program& program) {
  const std::string root = course.root.string() + "/";
  std::string warnings;
  for (const std::string& object : program.built.judged_objects) {
    if (!std::filesystem::exists(warnings_file(object))) continue;
    for (std::string line : lines_of(read_text(warnings_file(object)))) {
      if (line.starts_with(root)) line.erase(0, root.size());
      if (!has(line, ": warning: ") || !is_learners_file(line.substr(0, line.find(':')))) continue;
      if (is_harmless_warning(line)) continue;
      if (!has(warnings, line) && std::ranges::count(warnings, '\n') < shown_warnings_max)
        warnings += line + "\n";
    }
  }
  for (TestResult* result : program.results)
    if (is_red(result->verdict)) result->warnings = warnings;
}

void check_library_use(const Course& course, Request request, RunResult& run,
                       const Progress& progress, bool is_asked) {
  const InEnglish stored;
  const TestResult* const shown = most_direct_failure(run);
  if (shown == nullptr || request.tree != Tree::labs) return;
  const bool has_died = shown->verdict == Verdict::crash || shown->verdict == Verdict::memory;
  const bool is_leak = !is_asked && has_leaked(*shown);
  if (!is_asked && (!(has_died || is_leak) || request.sanitize != Sanitize::none)) return;
  request.tests = {course.test(shown->id)};
  request.checks_library = !is_leak;
  if (is_leak) request.sanitize = Sanitize::asan;
  request.keep_capsules = false;
  request.is_being_edited = false;
  request.tells_errors = false;
  TestResult checked = judge(course, request, progress).labs.front().tasks.front().tests.front();
  if (is_leak) checked = with_allocation(*shown, checked);
  if (!is_leak && !explain_library_stop(checked)) return;
  checked.needs_checked = is_asked && !has_died;
  checked.capsule = shown->capsule;
  for (LabResult& lab : run.labs)
    for (TaskResult& task : lab.tasks)
      for (TestResult& test : task.tests)
        if (&test == shown) test = checked;
}

std::optional<RunResult> find_undefined(const Course& course, Request request, const RunResult& run,
                                        Recheck check, const Progress& progress) {
  const InEnglish stored;
  std::erase_if(request.tests, [](const Test* test) { return test->flavour == Flavour::compile; });
  if (request.tests.empty()) return std::nullopt;
  request.checks_library = check == Recheck::library_assertions;
  request.sanitize = request.checks_library ? Sanitize::none : Sanitize::asan;
  if (!request.checks_library) keep_base_of(course, run, request);
  request.is_preview = request.tests.size() == 1 && !request.tests.front()->is_own();
  request.keep_capsules = false;
  request.wants_shrinking = false;
  request.is_being_edited = false;
  request.tells_errors = false;
  try {
    RunResult again = judge(course, request, progress);
    again.asked_base = run.asked_base;
    return first_undefined(std::move(again), check);
  } catch (const std::exception&) {  // the verdict is already reported, and must not change
    return std::nullopt;
  }
}

bool is_unexplained_crash(const TestResult& test) {
  return test.verdict == Verdict::crash && !(test.failure && test.failure->is_assertion);
}

bool is_unexplained_wrong(const Test& test, const TestResult& result) {
  if (result.verdict != Verdict::wrong || test.flavour == Flavour::compile) return false;
  const bool is_searched = test.flavour == Flavour::explore || test.flavour == Flavour::sim;
  return !is_searched || (result.choices.empty() && result.broken_rule.empty());
}

bool is_recheck_wanted() {
  const char* const setting = std::getenv("PATINA_RECHECK");
  return setting == nullptr || std::string_view(setting) != "0";
}

}  // namespace grader
