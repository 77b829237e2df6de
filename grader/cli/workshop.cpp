// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Declares ./grade room, step, and the commands for workshop guests, such as join. Each command
// builds the program in grader/workshop/, and replaces this process with that program (exec).
#include <grader/cli/arguments.hpp>
#include <grader/cli/choices.hpp>
#include <grader/cli/context.hpp>
#include <grader/cli/progress.hpp>
#include <grader/cli/step.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/machine_error.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/os/os.hpp>

#include <algorithm>
#include <sstream>

namespace grader {
namespace {

// Builds the program `workshop` in the grader's own build folder, which ./grade keeps up to date.
// With an installed grader that folder may not be configured yet, so the script configures it.
std::filesystem::path built_workshop(const Context& context) {
  const std::filesystem::path folder = context.root / "build" / "grader";
  std::filesystem::create_directories(folder);
  if (const Progress progress = progress_line(context)) progress("build", 0, 0, "");
  const std::string script =
      R"sh(PATINA_ROOT=$1 && . "$1/grader/cmake/bootstrap.sh" && patina_configure &&
           cmake --build "$1/build/grader" --target workshop -j "$(patina_jobs)")sh";
  os::Command command;
  command.arguments = {"flock", folder.string(), "sh", "-c", script, "sh", context.root.string()};
  const os::Completed built = os::run_process(command);
  clear_progress();
  if (built.status != 0) throw MachineError(built.output + say("workshop.not-built"));
  return folder / "bin" / "workshop";
}

void become_workshop(Context& context, bool is_step = false) {
  std::vector<std::string> words;
  std::istringstream typed(read_text("/proc/self/cmdline"));
  for (std::string word; std::getline(typed, word, '\0');) words.push_back(word);
  // Lab 03's programs `live` and `step` run "./grade room --live" and "./grade room --step". The
  // program `workshop` calls these commands "live" and "step", so drop "room" and the dashes.
  if (words.size() > 2 && (words[2] == "--live" || words[2] == "--step")) {
    words.erase(words.begin());
    words[1].erase(0, 2);
  }
  // In the program `workshop`, "step" is the command that steps through Raft. The user's ./grade
  // step, which steps through threads, is called "scheduler" there.
  if (is_step) *std::find(words.begin() + 1, words.end(), "step") = "scheduler";
  words.front() = built_workshop(context).string();
  ::setenv("PATINA_ROOT", context.root.c_str(), 1);
  os::become(words, std::filesystem::current_path());
  throw std::runtime_error(say("play.not-started", words.front()));
}

void add_workshop_verb(Arguments& arguments, Context& context, const char* verb, const char* id) {
  arguments.verb(verb, say(id)).any_words().action([&context] { become_workshop(context); });
}

}  // namespace

Verb declare_step(Arguments& arguments, const std::string& name, StepWords& words) {
  Verb verb = arguments.verb(name, say("step.about"));
  verb.example(say("step.example"))
      .operand("test", words.test, say("step.test"), "[TEST]")
      .operand("schedule", words.schedule, say("step.schedule"), "[SCHEDULE]");
  add_tree_choice(verb, words.request.tree);
  add_base_choice(verb, words.request.base);
  return verb.option("--seed", words.request.seed, say("run.seed"))
      .option("--port", words.port, say("workshop.live-port"), false)
      .path("--export", words.export_folder, say("step.export"));
}

void add_step(Arguments& arguments, Context& context) {
  const auto words = std::make_shared<StepWords>();
  declare_step(arguments, "step", *words).action([&context, words] {
    become_workshop(context, true);
  });
}
void add_room(Arguments& arguments, Context& context) {
  add_workshop_verb(arguments, context, "room", "room.about");
}
void add_join(Arguments& arguments, Context& context) {
  add_workshop_verb(arguments, context, "join", "join.about");
}
void add_leave(Arguments& arguments, Context& context) {
  add_workshop_verb(arguments, context, "leave", "leave.about");
}
void add_help_me(Arguments& arguments, Context& context) {
  add_workshop_verb(arguments, context, "help-me", "help-me.about");
}
void add_take_home(Arguments& arguments, Context& context) {
  add_workshop_verb(arguments, context, "take-home", "take-home.about");
}

}  // namespace grader
