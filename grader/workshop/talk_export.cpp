// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade room --export: writes a workshop's pages and games to a folder that works without a room.
#include <grader/course/catalogue.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/course/workshop.hpp>
#include <grader/workshop/scheduler.hpp>
#include <grader/workshop/talk.hpp>
#include <grader/workshop/translated_page.hpp>

namespace grader::workshop {
namespace {

std::string folder_url(std::string address) {
  constexpr std::size_t bytes_max = 200;
  const Pattern plain(R"(https?://[\w.:-]+(?:/[\w./~+%-]*)?)");
  if (!address.empty() && (address.size() > bytes_max || !plain.matches(address)))
    throw UsageError(say("workshop.bad-address", bytes_max));
  while (address.ends_with('/')) address.pop_back();
  return address;
}

// Returns the files of Break Raft if the host has built it, and otherwise a page that explains how
// to build it.
GameFiles raft_game_files(const std::filesystem::path& root) {
  if (!has_raft_game(root))
    return {{"index.html", translated_page(root / "grader/workshop/pages/no-game.html")}};
  GameFiles files;
  for (const std::filesystem::path& file : files_under(root / built_raft_game))
    files[file.lexically_relative(root / built_raft_game).string()] = read_text(file);
  return files;
}

}  // namespace

int export_evening(const Course& course, const RoomOptions& options) {
  if (options.lab.empty()) throw UsageError(say("workshop.export-how"));
  const Lab* const lab = course.lab(options.lab);
  if (lab == nullptr) throw UsageError(say("workshop.no-lab", options.lab));
  if (!has_talk(course, *lab)) throw UsageError(say("workshop.no-talk", lab->id));
  const Venue venue{folder_url(options.export_address), "", true};
  require_export_folder(options.export_folder);
  GameFiles files = talk_files(course, *lab, venue);
  fmt::print("{}\n", say("workshop.building-scheduler"));
  std::fflush(stdout);
  const Progress silent = [](const auto&...) {};
  for (const auto& [name, text] : scheduler_game(course.root, silent))
    files["scheduler/" + name] = text;
  if (lab->id == "03")
    for (const auto& [name, text] : raft_game_files(course.root)) files["game/" + name] = text;
  export_game(files, options.export_folder);
  fmt::print("{}\n", say("workshop.exported", options.export_folder));
  if (!venue.url.empty() && !files.contains("qr-home.svg"))
    fmt::print("{}\n", say("workshop.no-qrencode"));
  return 0;
}

}  // namespace grader::workshop
