// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a browser can GET from a room: the files of pages/, the lab's talk, and the games.
//
// Interface:
//   open_at(address)   makes the talk's pages, which show where guests reach the room
//   get(request)       a Refusal if there is no such page
//   has_game()         has the host built or copied Break Raft into build/game?
//   has_scheduler()    is You Are the Scheduler in build/scheduler?
//   has_qr_codes()     has the lab a talk, and the host qrencode?
//
// The games are static files, which are read on demand so that the host can add them to an open
// room. Their scripts run in the browser.
// Invariant: no page has the join code, because whoever is on the network may read them all.
// Thread rule: one thread.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/workshop/talk.hpp>
#include <grader/workshop/wire.hpp>

namespace grader::workshop {

class RoomPages {
 public:
  RoomPages(const Course& course, const Lab& lab)
      : course_(course), lab_(lab), pages_(course.root) {}

  void open_at(const std::string& address);
  [[nodiscard]] HttpResponse get(const HttpRequest& request) const;
  [[nodiscard]] bool has_game() const { return has_raft_game(course_.root); }
  [[nodiscard]] bool has_scheduler() const;
  [[nodiscard]] bool has_qr_codes() const { return talk_.contains("qr-home.svg"); }

 private:
  [[nodiscard]] HttpResponse game_file(const std::string& name) const;
  [[nodiscard]] HttpResponse scheduler_file(const std::string& name) const;

  const Course& course_;
  const Lab& lab_;
  Pages pages_;
  GameFiles talk_;
};

}  // namespace grader::workshop
