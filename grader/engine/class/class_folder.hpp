// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// One run of `class` in a folder of results (docs/decisions/0097).
//
//   decisions*.csv    the teachers' (sheets.hpp); backups/ has their earlier states
//   records/          the grader's: uploads, written answers, the log, the settings, and caches
//   everything else   computed anew in each run (outputs.hpp)
//
// Interface: grade_class(folder, plan, lab, options, submissions, tell) stores the submissions,
// grades all learners, and writes the outputs. It throws a UsageError or a FaultyTest before it has
// changed any output.
//
// Invariants: no sheet and no stored upload is changed. Each file is whole or as it was, and after
// a stop the same command completes the rest. Only the owner can read what the run writes.
// Thread rule: as judge(); a second grader with the same folder waits.
#pragma once

#include <grader/engine/class/class_judge.hpp>
#include <grader/engine/class/class_options.hpp>

namespace grader {

// Told of each upload that was judged in this run.
using ClassProgress =
    std::function<void(const Learner&, const Assessment&, std::size_t done, std::size_t all)>;

// Review and written points are a teacher's ordinary work, so a class that needs them is `sound`.
enum class ClassState { sound, needs_approval, grader_failed };

struct ClassOutcome {
  std::string summary;
  ClassState state = ClassState::sound;
};

ClassOutcome grade_class(const std::filesystem::path& folder, ClassPlan plan, const Lab& lab,
                         const TermOptions& options, std::vector<HandedIn> submissions,
                         const ClassProgress& tell);

}  // namespace grader
