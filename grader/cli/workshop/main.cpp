// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The program `workshop` has the commands of ./grade that use the network. It is a separate
// program, built on first use, so that the grader itself needs no asio and opens no socket.
#include <grader/cli/arguments.hpp>
#include <grader/cli/step.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/machine_error.hpp>
#include <grader/course/translation.hpp>
#include <grader/engine/os/laptop.hpp>
#include <grader/workshop/commands.hpp>
#include <grader/workshop/http.hpp>
#include <grader/workshop/step.hpp>

#include <cstdlib>

namespace grader::workshop {
namespace {

struct JoinOptions {
  std::string address, code, name, program;
  bool is_node = false;
};

int join(const Course& course, const JoinOptions& options) {
  if (!options.address.empty() || !options.is_node) {
    if (options.code.empty() || options.name.empty()) throw UsageError(say("workshop.join-how"));
    join_room(course, options.address, options.code, options.name);
  }
  return options.is_node ? run_guest_node(course, options.program) : 0;
}

int open_or_export(const Course& course, const RoomOptions& options) {
  if (!options.export_folder.empty()) return export_evening(course, options);
  if (!options.export_address.empty()) throw UsageError(say("workshop.export-how"));
  return host_room(course, options);
}

int run_command(int count, char** words) {
  const char* const given = std::getenv("PATINA_ROOT");
  const bool is_delivery = count > 1 && words[1] == std::string_view("deliver");
  const std::filesystem::path root =
      find_root(given != nullptr && !is_delivery ? given : std::filesystem::current_path());
  load_catalogue(root);
  int code = 0;
  Arguments arguments("./grade", say("main.about"), "");
  // --lang is accepted but ignored, because the grader has already set PATINA_LANG from it.
  arguments.all().choice(
      "--lang", {"en", "zh"}, [](const std::string&) {}, say("main.language"));
  arguments.all().choice(
      "--color", {"auto", "always", "never"}, [](const std::string&) {}, say("main.color"));
  RoomOptions room;
  arguments.verb("room", say("room.about"))
      .operand("lab", room.lab, say("room.lab"), "[LAB]")
      .flag("--new", room.is_new, say("room.new"))
      .option("--course", room.course_address, say("room.course"))
      .option("--listen", room.listen, say("room.listen"))
      .option("--port", room.port, say("room.port"), false)
      .path("--program", room.program, say("join.program"))
      .option("--tick", room.tick_ms, say("room.tick"))
      .path("--export", room.export_folder, say("room.export"))
      .option("--address", room.export_address, say("room.address"))
      .action([&] { code = open_or_export(load_course(root), room); });
  JoinOptions guest;
  arguments.verb("join", say("join.about"))
      .operand("address", guest.address, say("join.address"), "[ADDRESS]")
      .operand("code", guest.code, say("join.code"), "[CODE]")
      .option("--name", guest.name, say("join.name"))
      .flag("--node", guest.is_node, say("join.node"))
      .path("--program", guest.program, say("join.program"))
      .action([&] { code = join(load_course(root), guest); });
  arguments.verb("leave", say("leave.about")).action([&] { code = leave_room(root); });
  bool is_done = false;
  arguments.verb("help-me", say("help-me.about"))
      .flag("--done", is_done, say("help-me.done"))
      .action([&] { code = raise_hand(root, !is_done); });
  std::string clone;
  bool may_replace = false;
  arguments.verb("take-home", say("take-home.about"))
      .operand("clone", clone, say("take-home.clone"), "DIR", true)
      .flag("--replace", may_replace, say("take-home.replace"))
      .action([&] { code = take_home(load_course(root), clone, may_replace); });
  arguments.verb("deliver", "").action([&] { code = deliver(root); });
  LiveOptions live;
  arguments.verb("live", say("workshop.live-title"))
      .path("--program", live.program, say("join.program"))
      .operand("task", live.task, say("workshop.live-task"), "[TASK]")
      .option("--seed", live.seed, say("workshop.live-seed"))
      .option("--port", live.port, say("workshop.live-port"), false)
      .path("--open", live.open, say("workshop.live-open"))
      .path("--replay", live.replay, say("workshop.live-replay"))
      .action([&] { code = serve_live(load_course(root), live); });
  StepOptions step;
  arguments.verb("step", "")
      .path("--program", step.program, "")
      .option("--level", step.level, "")
      .option("--script", step.script, "")
      .option("--port", step.port, say("workshop.live-port"), false)
      .action([&] { code = serve_steps(root, step); });
  StepWords scheduler;
  declare_step(arguments, "scheduler", scheduler).action([&] { code = run_step(root, scheduler); });
  arguments.parse(count, words);
  return code;
}

}  // namespace
}  // namespace grader::workshop

int main(int count, char** words) {
  try {
    grader::os::print_laptop_paths();
    return grader::workshop::run_command(count, words);
  } catch (const grader::UsageError& error) {
    fmt::print(stderr, "{}\n", grader::translated(error.what()));
    return 2;
  } catch (const grader::workshop::Refusal& error) {
    fmt::print(stderr, "{}\n", grader::translated(error.what()));
    return error.status == 503 ? 75 : 1;
  } catch (const grader::MachineError& error) {
    fmt::print(stderr, "{}\n", grader::translated(error.what()));
    return 70;
  } catch (const std::exception& error) {
    fmt::print(stderr, "{}\n", grader::say("main.fault-of-grader", error.what()));
    return 70;
  }
}
