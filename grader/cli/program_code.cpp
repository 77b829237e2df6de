// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/cli/build_failure.hpp>
#include <grader/cli/program_code.hpp>
#include <grader/cli/progress.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/selection.hpp>
#include <grader/course/starters/starter_files.hpp>
#include <grader/course/starters/task_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/done_tasks.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/tools/own_program.hpp>
#include <grader/engine/tools/play.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace grader {
namespace {

bool passes_public_tests(Context& context, const Task& task) {
  const Course& course = context.course();
  Request request;
  FileStates files;
  if (const std::optional<bool> known = known_outcome(course, request, task, files)) return *known;
  request.keep_capsules = request.wants_shrinking = request.is_being_edited = false;
  for (const Test* const test : course.tests_of(task))
    if (!test->is_hidden) request.tests.push_back(test);
  fmt::print(stderr, "{}\n", say("play.judging", task.id));
  os::become_subreaper();
  const bool has_passed = judge(course, request, progress_line(context)).exit == 0;
  clear_progress();
  return has_passed;
}

std::string task_ids(const std::vector<const Task*>& tasks) {
  std::string ids;
  for (const Task* const task : tasks) ids += (ids.empty() ? "" : ", ") + task->id;
  return ids;
}

void print_sources(const ProgramSources& sources) {
  const auto print = [](const std::string& line) { fmt::print(stderr, "{}\n", line); };
  print(sources.own.empty() ? say("play.own-none") : say("play.own", task_ids(sources.own)));
  if (!sources.undone.empty()) print(say("play.lent-undone", task_ids(sources.undone)));
  if (!sources.failing.empty())
    print(say("play.lent-failing", task_ids(sources.failing), sources.failing.front()->id));
  if (!sources.adapted.empty())
    print(say("play.adapted", task_ids(sources.adapted), sources.adapted.front()->id));
  if (!sources.stubbed.empty()) print(say("play.stubbed", task_ids(sources.stubbed)));
}

bool is_begun(const Course& course, const Task& task) {
  const std::vector<Starter> starters = derive_starters(course.root, course.lab_of(task));
  return std::ranges::any_of(starters, [&](const Starter& starter) {
    return !starter.regions.empty() && starter.regions.front().task == task.id &&
           read_text(course.root / starter.path) != starter.text;
  });
}

Code prepare_for_debugging(const Course& course, const WantedProgram& wanted) {
  ProgramSources sources;
  for (const Task& task : wanted.lab.tasks) {
    if (task.is_project || !has_solutions(course, wanted.lab)) continue;
    const bool is_own =
        !has_stub(course, task) || (task.id == wanted.named_task && is_begun(course, task));
    (is_own ? sources.own : sources.undone).push_back(&task);
  }
  if (!sources.undone.empty())
    fmt::print(stderr, "{}\n", say("play.lent-undone", task_ids(sources.undone)));
  lay_sources(course, wanted.build_folder, wanted.lab, sources);
  return Code::labs_on_auto;
}

}  // namespace

std::optional<Code> prepare_program(Context& context, const WantedProgram& wanted) {
  const Course& course = context.course();
  const Lab& lab = wanted.lab;
  const auto program = std::ranges::find(lab.programs, wanted.app, &LabProgram::name);
  const bool is_listed = program != lab.programs.end();
  if (is_listed && program->is_for_debugging && wanted.base != Base::labs)
    return prepare_for_debugging(course, wanted);
  const bool is_mixed = is_listed && wanted.base == Base::automatic;
  const Code code = wanted.base == Base::labs ? Code::labs_on_labs : Code::labs_on_auto;
  std::vector<const Task*> missing = undone_tasks(course, lab, code, wanted.app);
  if (is_mixed)
    std::erase_if(missing,
                  [&](const Task* task) { return has_solutions(course, course.lab_of(*task)); });
  if (!missing.empty()) {
    print_undone(missing, has_solutions(course, lab) ? wanted.instead : "");
    if (is_mixed) fmt::print(stderr, "{}\n", say("play.no-reference"));
    context.exit_code = exit_failed;
    return std::nullopt;
  }
  const bool may_adapt = wanted.base == Base::labs &&
                         std::filesystem::exists(course.root / "labs" / lab.folder / "adapters");
  if (!is_mixed && !may_adapt) {
    if (code == Code::labs_on_auto)
      // Write the overlays for all of the lab's programs, because one program may start another.
      for (const std::string& app : apps_of(course, lab))
        lay_solutions_under(course, wanted.build_folder, lab, app);
    return code;
  }
  const ProgramSources sources = choose_sources(
      course, lab, [&](const Task& task) { return passes_public_tests(context, task); }, is_mixed);
  print_sources(sources);
  if (sources.own.empty() && sources.stubbed.empty()) return Code::solutions_on_solutions;
  lay_sources(course, wanted.build_folder, lab, sources);
  return Code::labs_on_auto;
}

std::optional<Code> prepare_demo(Context& context, Tree tree, Base base) {
  const Course& course = context.course();
  const Lab& lab = course.lab_of(course.task_of(*select(course, {"05"}, false).front()));
  if (tree == Tree::labs)
    return prepare_program(context,
                           {lab, "patina", base, course.root / "build/release", "./grade demo"});
  require_solutions(course, lab);
  return Code::solutions_on_solutions;
}

}  // namespace grader
