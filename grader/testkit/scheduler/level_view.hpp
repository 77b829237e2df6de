// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// LevelView: runs one program of a level (the buggy or the fixed one), and produces the views that
// the game's page shows. A view is the program's state after some moves.
//
// Interface:
//   view(moves)     like explore::view_of, but values have the level's names, and stacks have only
//                   the lines of the level's two threads
//   graph_json()    the code of both threads, and a graph of all reachable views. Equal views with
//                   equal successors are merged into one state. The initial state is listed last
//   explore_all()   the explorer's own verdict, with weak memory and spurious wake-ups
//
// Thread rule: use from one OS thread.
#pragma once

#include <map>

#include "../explore/view/view.hpp"
#include "level.hpp"

namespace testkit::scheduler {

class LevelView {
 public:
  LevelView(const GameLevel& level, std::size_t variant);

  explore::StepView view(const explore::StepMoves& moves) const;
  std::string graph_json() const;
  explore::Result explore_all() const;

 private:
  struct ThreadCode {
    std::size_t first_line = 0;
    std::vector<std::string> lines;  // up to the closing brace
  };
  struct RecordedStates {
    std::map<std::string, std::size_t> numbers;
    std::string json;
  };

  void trim(explore::StepStack& stack) const;
  std::size_t record(explore::StepMoves& moves, RecordedStates& states) const;

  std::string file_name_;
  LevelProgram program_;
  std::array<ThreadCode, 2> code_;
};

}  // namespace testkit::scheduler
