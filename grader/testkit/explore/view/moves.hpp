// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs a schedule that a player builds one move at a time. A move lets one thread make one step.
//
// Interface:
//   text_of(moves), moves_in(text)   convert to and from text such as "abb1a". Each move is a
//                                    letter for the thread, followed by its outcome unless that is
//                                    the default, 0. If a step makes two choices, a dot separates
//                                    their outcomes, as in "b0.1"
//   play_moves(subject, moves, ..)   runs the program up to the end of the moves, and leaves the
//                                    resulting state in `world` and the trace
//   moves_of_trail(subject, trail)   converts a trail (the recorded choices of an execution) to
//                                    moves, as far as the trail fits the program
//
// REQUIRES: a Hooked object exists (hooks.hpp), and begin_exploration() has been called.
// Thread rule: one OS thread.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "../shrink.hpp"

namespace testkit::explore {

struct StepMove {
  int thread = 0;
  // For each choice that the step makes, the number of the outcome to take (as in Trail::branches).
  // Trailing zeros are left out, because 0 is the default outcome.
  std::vector<int> outcomes = {};
};
using StepMoves = std::vector<StepMove>;

std::string text_of(const StepMoves& moves);
std::optional<StepMoves> moves_in(std::string_view text);

struct StepSubject {
  Program program;
  bool is_weak = false;
  bool is_unfair = false;
  // If this is 1, thread 0 only sets up the test. It runs whenever it can, the player does not see
  // it, and the other threads are numbered from 0.
  int first_thread = 0;
};

enum class Tracing { nothing, last_move, everything };

struct PlayedMoves {
  std::size_t fitting = 0;          // the number of moves before the first impossible one
  Mask offered = 0;                 // threads that may move next; 0 if the execution is over
  std::vector<int> choices;         // how many outcomes each choice of the last move has
  std::vector<std::size_t> starts;  // for each move, the size of the trace before it
  std::vector<std::size_t> spurious_failures;  // the trace index of each spurious failure
};

// After the given moves, the function makes `steps_ahead` more steps at random.
PlayedMoves play_moves(const StepSubject& subject, const StepMoves& moves, Tracing tracing,
                       int steps_ahead = 0);

struct FollowedTrail {
  StepMoves moves;
  bool fits = true;
  bool fails = false;
};
FollowedTrail moves_of_trail(const StepSubject& subject, const Trail& trail);

}  // namespace testkit::explore
