// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// RoomPages: answers a browser's GET requests to a room. It serves the files of pages/, the lab's
// talk, and the games.
//
// Interface:
//   open_at(address)   builds the talk's pages, which show the room's address
//   get(request, is_chinese)   returns the page, in Chinese or in the room's language; throws a
//                      Refusal if there is no such page
//   has_game()         has the host built or copied Break Raft into build/game?
//   has_scheduler()    does build/scheduler hold the game "You Are the Scheduler"?
//   has_qr_codes()     does the lab have a talk, and is qrencode installed?
//
// The games are static files. They are read at each request, so the host can add a game while the
// room is open. Their scripts run in the browser.
// Invariant: no page contains the join code, because anyone on the network can read the pages.
// Thread rule: one thread.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/workshop/talk.hpp>
#include <grader/workshop/wire.hpp>

namespace grader::workshop {

class RoomPages {
 public:
  RoomPages(const Course& course, const Lab& lab)
      : course_(course),
        lab_(lab),
        chinese_(course.root, "zh"),
        pages_(course.root),
        chinese_pages_(course.root, chinese_, "zh") {}

  void open_at(const std::string& address);
  [[nodiscard]] HttpResponse get(const HttpRequest& request, bool is_chinese) const;
  [[nodiscard]] const Translation& chinese() const { return chinese_; }
  [[nodiscard]] bool has_game() const { return has_raft_game(course_.root); }
  [[nodiscard]] bool has_scheduler() const;
  [[nodiscard]] bool has_qr_codes() const { return talk_.contains("qr-home.svg"); }

 private:
  [[nodiscard]] HttpResponse game_file(const std::string& name, const Pages& pages) const;
  [[nodiscard]] HttpResponse scheduler_file(const std::string& name) const;

  const Course& course_;
  const Lab& lab_;
  Translation chinese_;
  Pages pages_, chinese_pages_;
  GameFiles talk_;
};

}  // namespace grader::workshop
