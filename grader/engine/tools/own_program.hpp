// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Chooses the code for a program that needs tasks of many labs, such as the cluster. The program
// uses the learner's code for finished tasks, and the reference for the rest.
//
// Interface:
//   choose_sources(course, lab, passes)        decides for each task whose code is used
//   lay_sources(course, build, lab, sources)   writes the forwarding headers that make the build
//                                              use the chosen code (overlay.hpp)
//
// Invariants:
//   - the learner's code is used for a task if it has no stub and `passes` returns true, or if
//     there is no substitute;
//   - an adapter (substitute code for a task, see overlay.hpp) is used only if there is no
//     reference, or if `may_lend` is false, which forbids using the reference;
//   - tasks that share a file come from the same tree (labs or solutions);
//   - `passes` is called only where its result matters, and in the order of the tasks;
//   - the program includes a learner's file only if its task is in the list `own` or `stubbed` of
//     ProgramSources. An edit of any other file neither rebuilds the program nor breaks its build.
// Thread rule: no lock is taken, so two calls at the same time must not write the same files.
#pragma once

#include <grader/course/manifest.hpp>

#include <filesystem>
#include <functional>
#include <vector>

namespace grader {

// Each task whose files the programs include is in one of these lists.
struct ProgramSources {
  std::vector<const Task*> own;
  std::vector<const Task*> undone;   // use the reference: a stub is left, or a file is missing
  std::vector<const Task*> failing;  // use the reference: the learner's code fails its tests
  std::vector<const Task*> stubbed;  // undone, and there is no reference
  std::vector<const Task*> adapted;  // undone or failing, and replaced by an adapter (overlay.hpp)
};

[[nodiscard]] ProgramSources choose_sources(const Course& course, const Lab& lab,
                                            const std::function<bool(const Task&)>& passes,
                                            bool may_lend = true);
void lay_sources(const Course& course, const std::filesystem::path& build_folder, const Lab& lab,
                 const ProgramSources& sources);

}  // namespace grader
