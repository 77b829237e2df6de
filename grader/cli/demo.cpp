// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade demo: builds the system of lab 05 and starts it: three nodes on this machine, and a
// prompt.
#include <grader/cli/arguments.hpp>
#include <grader/cli/build_failure.hpp>
#include <grader/cli/choices.hpp>
#include <grader/cli/context.hpp>
#include <grader/cli/program_code.hpp>
#include <grader/cli/progress.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/engine/build/build.hpp>
#include <grader/engine/os/laptop.hpp>
#include <grader/engine/os/os.hpp>

#include <memory>
#include <stdexcept>

namespace grader {
namespace {

struct DemoOptions {
  Tree tree = Tree::solutions;
  Base base = Base::automatic;
  bool has_zones = false;
  bool is_build_only = false;
  std::string keep;
  std::string script;
};

// The cluster is two large units, so a count of files would stand still for most of the wait.
Progress demo_progress(const Context& context) {
  return [line = progress_line(context)](std::string_view stage, int done, int total,
                                         std::string_view what) {
    line(stage == "build" ? "demo" : stage, done, total, what);
  };
}

// Its hot path is optimised, unlike what is judged: here people look how fast it is.
void demo(Context& context, const DemoOptions& options) {
  const bool is_reference =
      options.tree == Tree::solutions && exists(context.root / "solutions/05-cluster");
  const std::optional<Code> code = is_reference
                                       ? Code::solutions_on_solutions
                                       : prepare_demo(context, options.tree, options.base);
  if (!code) return;
  const std::string target = "patina_05_" + std::string(to_string(*code)) + "_demo";
  const BuildResult built =
      build_in(context.root, "release", {target}, os::processor_count(), demo_progress(context));
  clear_progress();
  if (!built.is_configured || !built.programs.at(target).is_ok) {
    print_failure(built, target, context.course());
    context.exit_code = exit_build;
    return;
  }
  std::vector<std::string> command = {built.programs.at(target).program.string(), "demo"};
  if (options.is_build_only)
    return deliver((os::laptop_root().empty() ? command[0] : say("demo.in-container")) + "\n", "");
  if (options.has_zones) command.emplace_back("--zones");
  if (!options.keep.empty()) command.insert(command.end(), {"--keep", options.keep});
  if (!options.script.empty()) command.insert(command.end(), {"--script", options.script});
  os::become(command, std::filesystem::current_path());
  throw std::runtime_error(say("play.not-started", command.front()));
}

}  // namespace

void add_demo(Arguments& arguments, Context& context) {
  const auto options = std::make_shared<DemoOptions>();
  Verb verb = arguments.verb("demo", say("demo.about"));
  verb.example(say("demo.example"))
      .operand("script", options->script, say("demo.script"), "[SCRIPT]")
      .flag("--zones", options->has_zones, say("demo.zones"))
      .flag("--build-only", options->is_build_only, say("demo.build-only"))
      .path("--keep", options->keep, say("demo.keep"));
  add_tree_choice(verb, options->tree);
  add_base_choice(verb, options->base);
  verb.action([&context, options] { demo(context, *options); });
}

}  // namespace grader
