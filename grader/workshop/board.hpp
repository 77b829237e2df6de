// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Board: the pairs by the steps of a lab's path, and the rule that most of them are stuck on.
//
// Interface:
//   Board board(course, lab)
//   board.take(report, guest)   keeps what the report says of the path's tests. Returns true iff
//                               something has changed. Only words that the course knows are kept
//   board.view(roster)          for pages/board.js
// Thread rule: one thread.
#pragma once

#include <grader/course/hints.hpp>
#include <grader/course/manifest.hpp>
#include <grader/workshop/roster.hpp>
#include <grader/workshop/wire.hpp>

namespace grader::workshop {

class Board {
 public:
  Board(const Course& course, const Lab& lab);

  bool take(const Json& report, Guest& guest) const;
  [[nodiscard]] Json view(const Roster& roster) const;

 private:
  [[nodiscard]] Json most_stuck(const Roster& roster) const;
  [[nodiscard]] std::string hint_for(const Test& test) const;

  const Course& course_;
  const Lab& lab_;
  std::vector<std::string> steps_;  // the path, and then its bonus
  std::map<std::string, std::vector<Rung>> hints_;
};

}  // namespace grader::workshop
