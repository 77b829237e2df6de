// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The members of UnitPlanner that choose a prelude: the precompiled headers that precede a unit.
#include <grader/course/text.hpp>
#include <grader/engine/build/unit_planner.hpp>

#include <algorithm>

namespace grader {

// All flavours except `sim` differ from `plain` by at most a macro, so they share its precompiled
// header.
const Prelude& UnitPlanner::base_prelude(Flavour flavour) {
  if (flavour != Flavour::sim) flavour = Flavour::plain;
  const auto [at, is_new] = base_preludes_.try_emplace(flavour);
  if (is_new) at->second = make_prelude(toolchain(flavour), toolchain(flavour).recipe.prelude);
  return at->second;
}

// Adds to `headers` those that `file` needs and that no edit of the task can affect. If `file` is
// one of the task's own files, only its includes of the course's headers (patina/...) are taken.
// Any other header that a learner includes there stays out of the prelude.
void UnitPlanner::add_unedited_headers(Flavour flavour, const SourceFile& file,
                                       std::set<const SourceFile*>& seen,
                                       std::vector<std::string>& headers) {
  if (!seen.insert(&file).second) return;
  for (const Include& include : file.includes) {
    if (include.is_conditional) continue;
    const SourceFile* const header = toolchain(flavour).graph.resolve(&file, include);
    if (header != nullptr && sees_task(flavour, *header)) {
      add_unedited_headers(flavour, *header, seen, headers);
      continue;
    }
    const bool is_of_course =
        header != nullptr && include.name.starts_with("patina/") && !has(include.name, "..");
    if (include.is_quoted || (edited_.contains(file.path) && !is_of_course)) continue;
    if (std::find(headers.begin(), headers.end(), include.name) == headers.end())
      headers.push_back(include.name);
  }
}

const Prelude& UnitPlanner::task_prelude(Flavour flavour) {
  const auto [at, is_new] = task_preludes_.try_emplace(flavour);
  if (!is_new) return at->second;
  SourceList files = files_in(test_folder(course_, *task_, false, flavour));
  for (const SourceFile* source : given_for(flavour, files))
    if (sees_task(flavour, *source)) files.push_back(source);
  std::vector<std::string> headers = toolchain(flavour).recipe.prelude;
  std::set<const SourceFile*> seen;
  for (const SourceFile* file : files)
    if (sees_task(flavour, *file)) add_unedited_headers(flavour, *file, seen, headers);
  return at->second = make_prelude(toolchain(flavour), headers);
}

}  // namespace grader
