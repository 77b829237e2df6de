// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/room_setup.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/workshop.hpp>
#include <grader/engine/os/os.hpp>

#include <fcntl.h>
#include <sys/file.h>

#include <cstdio>
#include <cstdlib>

namespace grader::workshop {

// Creates and locks the room's folder. The lock is held until the process ends.
std::filesystem::path open_room_folder(const Course& course, bool is_new) {
  std::filesystem::path folder = course.root / room_folder;
  std::filesystem::create_directories(folder);
  const int lock = ::open(folder.c_str(), O_RDONLY | O_CLOEXEC);
  if (::flock(lock, LOCK_EX | LOCK_NB) != 0) throw UsageError(say("workshop.open-already"));
  std::filesystem::permissions(folder, std::filesystem::perms::owner_all);
  if (is_new)
    for (const auto& file : std::filesystem::directory_iterator(folder))
      std::filesystem::remove(file.path());
  return folder;
}

// Switches the room to another lab, and keeps the join code. All guests are removed, so that they
// can join again from the new lab's folder under the same names.
void begin_lab(Roster& roster, const std::string& lab) {
  for (const char* setting : {"cut", "deal", "shown", "ended", "began_s"}) roster.set(setting, "");
  while (!roster.guests().empty()) roster.remove(roster.guests().begin()->first);
  roster.set("lab", lab);
}

// Guests read the course's address from a projector and type it into a shell. So it must not
// contain special characters or an access token.
void require_course_address(const std::string& address) {
  constexpr std::size_t bytes_max = 200;
  const Pattern plain(R"((?:(?:https?|git|file)://|(?:ssh://)?[\w.-]+@|/)[\w.:/~+%-]+)");
  if (address.size() > bytes_max || address.starts_with('-') || !plain.matches(address))
    throw UsageError(say("workshop.bad-course", bytes_max));
}

// The workshop can go on without the game, so a failed build is only reported.
void export_scheduler(const Course& course) {
  fmt::print("{}\n", say("workshop.building-scheduler"));
  std::fflush(stdout);
  os::Command command;
  command.arguments = {"sh", (course.root / "grade").string(), "step", "--export",
                       (course.root / exported_scheduler).string()};
  if (const os::Completed built = os::run_process(command); built.status != 0)
    fmt::print("{}{}\n", built.output, say("workshop.no-scheduler", exported_scheduler));
}

// ./grade sets PATINA_LANG for --lang, and for a Chinese locale.
void keep_language(const Course& course, Roster& roster) {
  const char* const named = std::getenv("PATINA_LANG");
  if (named != nullptr && *named != '\0') return roster.set("language", catalogue_language());
  if (roster.setting("language").empty()) return;
  ::setenv("PATINA_LANG", roster.setting("language").c_str(), 1);
  load_catalogue(course.root);
}

// The room does not store these options: the laptop's address may change, and a container publishes
// the ports before the room's database is read.
std::string reopening_command(const RoomOptions& options) {
  const RoomOptions defaults;
  std::string command = "./grade room";
  if (options.listen != defaults.listen) command += " --listen " + options.listen;
  if (options.port != defaults.port) command += fmt::format(" --port {}", options.port);
  if (options.tick_ms != defaults.tick_ms) command += fmt::format(" --tick {}", options.tick_ms);
  return command;
}

}  // namespace grader::workshop
