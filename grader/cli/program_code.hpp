// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Whose code a lab's program runs when the learner asks for their own (demo and play).
//
// Interface: prepare_program(context, wanted) chooses the code, writes its overlays, and says on
// stderr whose code runs. If the program can't run yet, it says why, sets the exit code, and
// returns nothing.
//
// With base auto, a program that lab.json lists under "programs" takes each task that is not done
// from the reference (own_program.hpp). A task is judged only if its text has changed since its
// last run. Every other program runs the learner's files of its lab as they are.
// With base labs, only a lab's adapters stand in.
// A program for debugging runs failing tasks too, and the named task as soon as it is begun.
// Thread rule: the main thread.
#pragma once

#include <grader/cli/context.hpp>
#include <grader/engine/build/build.hpp>

#include <filesystem>
#include <optional>
#include <string>

namespace grader {

struct WantedProgram {
  const Lab& lab;
  std::string app;
  Base base;
  std::filesystem::path build_folder;
  std::string instead;          // the command that starts the reference's program
  std::string named_task = {};  // among the program's arguments
};

[[nodiscard]] std::optional<Code> prepare_program(Context& context, const WantedProgram& wanted);
// The same for ./grade demo. A UsageError if it asks for a reference that this course lacks.
[[nodiscard]] std::optional<Code> prepare_demo(Context& context, Tree tree, Base base);

}  // namespace grader
