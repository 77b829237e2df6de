// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Board: the table that shows how far each pair of guests has come in the workshop's list of tests
// (the lab's path), and the rule that most pairs are stuck on.
//
// Interface:
//   Board board(course, lab)    makes the board of this lab
//   board.take(report, guest)   stores the report's verdicts for the path's tests in `guest`, and
//                               returns true iff any has changed. Unknown verdicts and rules are
//                               not stored
//   board.view(roster)          returns the JSON that pages/board.js draws
//   translated_board(view, t)   translates the texts in an English room's view
// Thread rule: one thread.
#pragma once

#include <grader/course/hints.hpp>
#include <grader/course/manifest.hpp>
#include <grader/course/translation.hpp>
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
  std::vector<std::string> steps_;  // the ids of the path's tests, and then of the bonus tests
  std::map<std::string, std::vector<Rung>> hints_;
};

Json translated_board(Json view, const Translation& translation);

}  // namespace grader::workshop
