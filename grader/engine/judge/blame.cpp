// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/starters/added_files.hpp>
#include <grader/course/starters/starter_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/blame.hpp>
#include <grader/engine/judge/build_cause.hpp>
#include <grader/engine/judge/error_advice.hpp>
#include <grader/engine/judge/failing_test.hpp>
#include <grader/engine/judge/gate.hpp>
#include <grader/engine/judge/unclosed.hpp>
#include <grader/report/diagnostics/compiler_error.hpp>
#include <grader/report/told.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

namespace grader {
namespace fs = std::filesystem;
namespace {

// The files of the task and of those that it uses, relative to the root.
std::vector<fs::path> files_behind(const Course& course, Tree tree, const Task& task) {
  std::vector<const Task*> tasks{&task};
  for (const std::string& used : task.uses)
    if (const Task* const found = course.task(used)) tasks.push_back(found);
  std::vector<fs::path> files;
  for (const Task* const one : tasks) {
    for (const std::string& file : one->files) {
      const fs::path path = fs::path(to_string(tree)) / course.lab_of(*one).folder / file;
      if (fs::exists(course.root / path)) files.push_back(path);
    }
  }
  return files;
}

// Some editors of Windows save so; to a compiler every second character is then a stray one.
std::optional<CompilerError> file_in_utf16(const Course& course,
                                           const std::vector<fs::path>& files) {
  for (const fs::path& file : files) {
    const std::string start = read_text(course.root / file).substr(0, 4);
    if (!start.starts_with("\xff\xfe") && !start.starts_with("\xfe\xff") &&
        start.find('\0') == std::string::npos)
      continue;
    CompilerError error;
    error.sentence = say("engine.utf-16", file.generic_string());
    error.file = file.generic_string();
    error.line = 1;
    return error;
  }
  return std::nullopt;
}

// The first file with a bracket that stays open.
std::optional<CompilerError> unfinished_file(const Course& course,
                                             const std::vector<fs::path>& files) {
  for (const fs::path& file : files) {
    const std::string text = read_text(course.root / file);
    const auto line = unclosed_bracket(text);
    if (!line) continue;
    CompilerError error;
    error.sentence = say("engine.unclosed");
    error.file = file.generic_string();
    error.line = *line;
    error.excerpt = fmt::format("{}:{}\n", error.file, *line);
    const auto lines = lines_of(text);  // a brace alone says little without those above
    for (unsigned i = *line > 2 ? *line - 2 : 1; i <= *line; ++i)
      error.excerpt += fmt::format("{:>5} | {}\n", i, lines[i - 1]);
    return error;
  }
  return std::nullopt;
}

bool is_among(const std::vector<std::string>& all, const std::string& one) {
  return std::find(all.begin(), all.end(), one) != all.end();
}

// Is the file of a finding one that the programs of `task` are built from? One that belongs to no
// task may be of any.
bool concerns(const Lab& lab, const Task& task, const RunResult& run, const std::string& file) {
  const std::string name = fs::path(file).lexically_relative(fs::path(run.tree) / lab.folder);
  if (is_among(task.files, name)) return true;
  for (const Task& owner : lab.tasks) {
    if (!is_among(owner.files, name)) continue;
    const auto base = run.base.find(owner.id);
    return is_among(task.uses, owner.id) && (base == run.base.end() || base->second == run.tree);
  }
  return true;
}

// REQUIRES: a pristine copy of the course, where nobody's work is lost.
void bring_back_starters(const Course& course, const Lab& lab,
                         const std::vector<GateFinding>& found) {
  if (found.empty()) return;
  const std::vector<Starter> starters = derive_starters(course.root, lab);
  for (const GateFinding& finding : found) {
    const auto starter = std::find_if(starters.begin(), starters.end(),
                                      [&](const Starter& one) { return one.path == finding.file; });
    if (starter != starters.end())
      write_text(course.root / finding.file, starter->text);
    else
      fs::remove(course.root / finding.file);
  }
}

// What judge mode would not take in is refused at home, too. Returns whether it was.
bool refuse_added_file(const Course& course, const Lab& lab, LabResult& result) {
  for (const std::string& file : result.added_files) {
    const std::string place = "labs/" + lab.folder + "/" + file;
    const std::string trouble = trouble_with_added(course, lab, place);
    if (trouble.empty()) continue;
    for (TaskResult& task : result.tasks) {
      for (TestResult& test : task.tests) {
        test.verdict = Verdict::refused;
        test.message = trouble;
      }
    }
    return true;
  }
  return false;
}

}  // namespace

void blame_build(const Course& course, Tree tree, Program& program) {
  CompilerError error = first_error(program.built.output, course.root);
  const Task& task = course.task_of(*program.tests.front());
  const auto files = files_behind(course, tree, task);
  if (const auto foreign = file_in_utf16(course, files)) {
    error = *foreign;
  } else if (auto unfinished = unfinished_file(course, files)) {
    // What stands above the bracket, or in another file of the learner's, is an error of its own.
    const bool is_same_file = error.file == unfinished->file;
    if (is_same_file ? error.line >= unfinished->line : !is_learners_file(error.file)) {
      if (!error.file.empty())
        unfinished->excerpt += say("compiler.stopped-at", error.file, error.line) + "\n";
      error = *unfinished;
    }
  }
  if (has(error.sentence, "multiple definition of")) {
    error.sentence = error.sentence.substr(0, error.sentence.find("; /"));  // an object's path
    error.advice = say("engine.defined-twice");
  }
  if (has(error.sentence, "undefined reference to")) error.advice = say("engine.not-defined");
  if (error.advice.empty()) error.advice = advice_for(course, error);
  const std::string compiler_file = error.file;
  if (tree == Tree::labs && !program.tests.front()->is_own())
    trace_to_learner(course, task, program.built.output, error);
  const std::string user = test_behind_error(course, task, error);
  for (TestResult* result : program.results) {
    result->verdict = Verdict::build;
    result->message = say("engine.build", error.sentence);
    if (!error.advice.empty())
      result->message = say("engine.build-advice", error.sentence, error.advice);
    result->compiler_file = compiler_file;
    Failure failure;
    failure.sentence = error.sentence;
    failure.file = error.file;
    failure.line = error.line;
    failure.detail = error.excerpt;
    if (!user.empty() && user != result->id)
      failure.detail += say("compiler.other-test", user) + "\n";
    result->failure = std::move(failure);
  }
}

void refuse_test(TestResult& test, const GateFinding& finding) {
  test.verdict = Verdict::refused;
  test.message = say("engine.refused", finding.text, say("gate." + finding.rule));
  test.failure.emplace();
  test.failure->sentence = test.message;
  test.failure->file = finding.file;
  test.failure->line = finding.line;
}

void refuse(const Course& course, Tree tree, RunResult& run) {
  const bool is_untrusted = run.mode == "judge";
  for (LabResult& result : run.labs) {
    const Lab& lab = *course.lab(result.id);
    for (TaskResult& task : result.tasks)
      if (const auto finding = gate_task(course, *course.task(task.id), tree))
        for (TestResult& test : task.tests) refuse_test(test, *finding);
    if (!is_untrusted && (refuse_added_file(course, lab, result) || lab.refuses.empty())) continue;
    const std::vector<GateFinding> found =
        gate(course, lab, tree, is_untrusted ? GateScope::all_files : GateScope::refusals);
    if (is_untrusted) bring_back_starters(course, lab, found);
    for (TaskResult& task : result.tasks) {
      const auto first = std::find_if(found.begin(), found.end(), [&](const GateFinding& one) {
        return concerns(lab, *course.task(task.id), run, one.file);
      });
      if (first == found.end()) continue;
      for (TestResult& test : task.tests) refuse_test(test, *first);
    }
  }
}

void blame_redefinitions(const Course& course, RunResult& run) {
  for (LabResult& lab : run.labs) {
    std::optional<std::optional<GateFinding>> found;  // looked for once, and only if need be
    for (TaskResult& task : lab.tasks) {
      for (TestResult& test : task.tests) {
        if (test.verdict != Verdict::grader_error || test.message != say("judge.no-test")) continue;
        if (!found) {
          found.emplace();
          for (const GateFinding& finding : gate(course, *course.lab(lab.id), Tree::labs))
            if (finding.rule.starts_with("redefined-") && !*found) *found = finding;
        }
        if (!*found) return;
        test.verdict = Verdict::refused;
        test.message = say("engine.redefined", (**found).text);
        test.failure.emplace();
        test.failure->sentence = test.message;
        test.failure->file = (**found).file;
        test.failure->line = (**found).line;
      }
    }
  }
}

}  // namespace grader
