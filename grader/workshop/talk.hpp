// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Builds a workshop's slides, API card and invitation as static files, which a room serves or
// `./grade room --export` writes to a folder.
//
// Interface:
//   talk_files(course, lab, venue)   returns the files by name; none if the lab has no talk
//   has_raft_game(root)              has the host built or copied Break Raft into build/game?
//
// A page consists of a template in talks/, filled with the file of the same name in talks/LAB/.
// Each page is produced as NAME.en.html and NAME.zh.html, and as NAME.html in the current language.
// Text between <!-- if X --> and <!-- end --> is kept only if the venue has the feature X, which is
// room, qr, scheduler or game.
// Invariant: links are relative and scripts are classic, so the pages also open from file://.
// Thread rule: the main thread.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/workshop/step.hpp>

namespace grader::workshop {

inline constexpr const char* built_raft_game = "build/game";

struct Venue {
  // the URL of the pages' folder, without a trailing slash; empty if unknown
  std::string url;
  std::string join_address;  // as guests type it; empty if no room is open
  bool has_scheduler = false;
};

GameFiles talk_files(const Course& course, const Lab& lab, const Venue& venue);
bool has_raft_game(const std::filesystem::path& root);

}  // namespace grader::workshop
