// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A schedule as a player makes it, one move after the other, and the execution that it leads to.
//
// Interface:
//   text_of(moves), moves_in(text)   "abb1a": a letter for the thread, then its outcome unless that
//                                    is the plain one. A step with two choices has "0.1"
//   play_moves(subject, moves, ..)   runs the program up to the end of the moves, and leaves it in
//                                    `world` and the trace
//   moves_of_trail(subject, trail)   the same execution as moves, as far as the trail fits
//
// REQUIRES: a Hooked lives, and begin_exploration() has been called.
// Thread rule: one thread of the system.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "../shrink.hpp"

namespace testkit::explore {

struct StepMove {
  int thread = 0;
  std::vector<int> outcomes = {};  // Trail::branches of this step, without the zeros at their end
};
using StepMoves = std::vector<StepMove>;

std::string text_of(const StepMoves& moves);
std::optional<StepMoves> moves_in(std::string_view text);

struct StepSubject {
  Program program;
  bool is_weak = false;
  bool is_unfair = false;
  // 1: thread 0 only sets the stage. It runs whenever it can, and the next thread is called 0.
  int first_thread = 0;
};

enum class Tracing { nothing, last_move, everything };

struct PlayedMoves {
  std::size_t fitting = 0;          // the moves before the first one that was not possible
  Mask offered = 0;                 // who may move next; nobody if the execution has ended
  std::vector<int> choices;         // how many outcomes each choice of the last move has
  std::vector<std::size_t> starts;  // for each move, the size of the trace before it
  std::vector<std::size_t> spurious_failures;  // places in the trace
};

// After the moves, `steps_ahead` more are made by chance.
PlayedMoves play_moves(const StepSubject& subject, const StepMoves& moves, Tracing tracing,
                       int steps_ahead = 0);

struct FollowedTrail {
  StepMoves moves;
  bool fits = true;
  bool fails = false;
};
FollowedTrail moves_of_trail(const StepSubject& subject, const Trail& trail);

}  // namespace testkit::explore
