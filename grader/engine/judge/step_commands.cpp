// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/judge/step_commands.hpp>

namespace grader {
namespace {

// Adds the option --tree to the command `./grade play 03 step` in `text`, if there is one. The
// option goes directly after `step` and not at the end, because a report may break the line inside
// or after the script argument that follows.
void name_tree_in(std::string& text, const std::string& tree) {
  constexpr std::string_view command = "./grade play 03 step ";
  const std::size_t at = text.find(command);
  if (at == std::string::npos) return;
  const std::size_t words = at + command.size();
  if (text.compare(words, 3, "3j.") == 0) text += " " + tree + "/03-raft/src/attacks.txt";
  text.insert(words, "--tree " + tree + " ");
}

void name_tree_in(TestResult& test, const std::string& tree) {
  for (Step& step : test.steps) name_tree_in(step.text, tree);
  for (Moment& moment : test.moments) name_tree_in(moment.words, tree);
  name_tree_in(test.output, tree);
  if (!test.failure) return;
  for (Step& step : test.failure->steps) name_tree_in(step.text, tree);
  name_tree_in(test.failure->detail, tree);
}

}  // namespace

void complete_step_commands(RunResult& run) {
  if (run.tree == "labs") return;
  for (LabResult& lab : run.labs)
    for (TaskResult& task : lab.tasks)
      for (TestResult& test : task.tests) name_tree_in(test, run.tree);
}

}  // namespace grader
