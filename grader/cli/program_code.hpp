// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Decides, task by task, whether a lab's program is built from the learner's code or from the
// reference, when the learner asks `demo` or `play` to run their own code.
//
// Interface: prepare_program(context, wanted) chooses the code, writes the overlays (folders of
// headers that forward to the chosen files), and prints on stderr whose code runs. If the program
// can't run yet, the function prints why, sets the exit code, and returns nullopt.
//
// With `--base auto`, a program that lab.json lists under "programs" uses the reference for each
// task that is not done (own_program.hpp). To find out whether a task is done, its tests are run,
// but only if its source has changed since their last run. A program that is not listed uses the
// learner's code for every task of the program's own lab.
// With `--base labs`, the reference is never used. A task that is not done is replaced only if the
// lab has an adapter for it, such as a Mutex that wraps std::mutex.
// A program that is meant for debugging also uses the learner's code for tasks that fail their
// tests, and for `named_task` as soon as the learner has edited it.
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
  std::string named_task = {};  // the task that the program's arguments name, if any
};

[[nodiscard]] std::optional<Code> prepare_program(Context& context, const WantedProgram& wanted);
// Like prepare_program, for ./grade demo. Throws UsageError if the reference is requested and this
// copy of the course does not have it.
[[nodiscard]] std::optional<Code> prepare_demo(Context& context, Tree tree, Base base);

}  // namespace grader
