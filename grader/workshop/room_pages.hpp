// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a browser can GET from a room: the files of pages/, the lab's talk, and the games.
//
// Interface:
//   get(request, address)   a Refusal if there is no such page. The slides show `address`, at which
//                           guests reach the room
//   has_game()              has the host built or copied Break Raft into build/game?
//   has_scheduler()         is You Are the Scheduler in build/scheduler?
//
// A page of a talk is a frame of talks/, around the file of the same name in talks/LAB/. The card
// comes in both languages, whatever the room's own is. The games are static files, which are read
// on demand so that the host can add them to an open room. Their scripts run in the browser.
// Thread rule: reads only.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/workshop/wire.hpp>

namespace grader::workshop {

class RoomPages {
 public:
  RoomPages(const Course& course, const Lab& lab);

  [[nodiscard]] HttpResponse get(const HttpRequest& request, const std::string& address) const;
  [[nodiscard]] bool has_game() const;
  [[nodiscard]] bool has_scheduler() const;

 private:
  [[nodiscard]] HttpResponse game_file(const std::string& name) const;
  [[nodiscard]] HttpResponse scheduler_file(const std::string& name) const;

  Pages pages_;
  std::string lab_;
  std::map<std::string, std::string> talk_;  // by path; the pages of a lab without a talk are empty
  std::filesystem::path game_folder_, scheduler_folder_;
};

}  // namespace grader::workshop
