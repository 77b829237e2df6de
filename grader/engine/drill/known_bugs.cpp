// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/drill/known_bugs.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/machine_error.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/prove/schema.hpp>

#include <algorithm>

namespace grader {
namespace {

// Is it impossible for a learner's test to catch this mutant? A learner's tests run without a
// sanitizer in a drill, and cannot check that some code fails to compile.
bool is_out_of_reach(const Course& course, const Mutant& mutant) {
  const auto must_not_compile = [&](const std::string& id) {
    return course.test(id)->flavour == Flavour::compile;
  };
  return (mutant.mode != "plain" && mutant.mode != "explore") ||
         std::ranges::all_of(mutant.killed_by, must_not_compile);
}

// Returns an empty folder for the source files of a bug. ObjectStore caches the object files in a
// folder store/ next to the source folder. By placing the source folder directly in the build
// folder, we get the build's ordinary store/, which has a size limit and is kept after the drill.
std::filesystem::path emptied_variant_folder(const Course& course, const std::string& id) {
  std::filesystem::path folder = build_folder(course.root, Sanitize::none) / ("drill-" + id);
  std::filesystem::remove_all(folder);
  return folder;
}

}  // namespace

void require_known_bugs(const Course& course, const Task& task) {
  if (!has_solutions(course, course.lab_of(task)) || load_mutants(course, &task).empty())
    throw UsageError(say("drill.absent", task.id));
  if (std::ranges::any_of(task.files, is_data_file))
    throw UsageError(say("drill.no-code", task.id));
  os::Command git;
  git.arguments = {"git", "--version"};
  if (os::run_process(git).status != 0) throw MachineError(say("drill.no-git"));
}

std::filesystem::path drill_file(const Course& course, const Task& task,
                                 const std::string& ending) {
  const std::filesystem::path folder = course.root / "build/drill";
  std::filesystem::create_directories(folder);
  return folder / (task.id + ending);
}

KnownBugs::KnownBugs(const Course& course, const Task& task)
    : course_(course),
      task_(task),
      lock_(drill_file(course, task, ".lock")),
      bugs_(load_mutants(course, &task)) {
  left_out_ = std::erase_if(bugs_, [&](const Mutant& bug) { return is_out_of_reach(course, bug); });
  shared_ = shared_source(course, bugs_);
  if (!have_shared_build()) return;
  left_out_ +=
      std::erase_if(bugs_, [&](const Mutant& bug) { return !shared_.numbers.contains(bug.id); });
}

BuildResult KnownBugs::build_shared(const std::vector<const Test*>& tests, int jobs) const {
  TestBuild options;
  options.jobs = jobs;
  options.variant = emptied_variant_folder(course_, task_.id);
  for (const auto& [file, text] : shared_.texts) write_text(options.variant / file, text);
  return build_variant(course_, Sanitize::none, options, tests);
}

std::string KnownBugs::selection_of(const Mutant& bug) const {
  return selecting(shared_.numbers.at(bug.id));
}

BuildResult KnownBugs::build_alone(const Mutant& bug, const std::vector<const Test*>& tests) const {
  TestBuild options;
  options.variant = emptied_variant_folder(course_, bug.id);
  std::filesystem::copy(make_mutant_source(course_, bug), options.variant,
                        std::filesystem::copy_options::recursive);
  remove_variant(course_, bug.id);
  return build_variant(course_, Sanitize::none, options, tests);
}

}  // namespace grader
