// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An evening's slides, card and invitation as static files, for a room or for a folder.
//
// Interface:
//   talk_files(course, lab, venue)   by name; none if the lab has no talk
//   has_raft_game(root)              has the host built or copied Break Raft into build/game?
//
// A page is a frame of talks/, around the file of the same name in talks/LAB/. Each comes as
// NAME.en.html and NAME.zh.html, and as NAME.html in the current language. What a page has between
// <!-- if X --> and <!-- end --> stays only if the venue has X: room, qr, scheduler or game.
// Invariant: links are relative and scripts are classic, so the pages also open from file://.
// Thread rule: the main thread.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/workshop/step.hpp>

namespace grader::workshop {

inline constexpr const char* built_raft_game = "build/game";

struct Venue {
  std::string url;           // of the files' folder, without the last slash; empty if unknown
  std::string join_address;  // as guests type it; empty if no room is open
  bool has_scheduler = false;
};

GameFiles talk_files(const Course& course, const Lab& lab, const Venue& venue);
bool has_raft_game(const std::filesystem::path& root);

}  // namespace grader::workshop
