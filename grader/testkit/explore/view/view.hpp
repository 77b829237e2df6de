// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The one function behind the game "You Are the Scheduler" and ./grade step (decision 0086).
//
// Interface:
//   view_of(subject, moves, looks)   plays the moves from the start, and returns what to draw
//   json_of(view)                    on one line, for grader/workshop/scheduler/engine.js
//   state_json_of(view, targets)     the same without the past, and with a number in each move
//
// A stack is a list of "file:line", innermost first, without the frames of std and the testkit.
// An object is named as in a report: "atomic 1".
// ENSURES: the view depends on the program and the moves alone.
// REQUIRES: as in moves.hpp.
// Thread rule: one thread of the system.
#pragma once

#include <functional>

#include "moves.hpp"

namespace testkit::explore {

using StepStack = std::vector<std::string>;

struct StepEvent {
  int thread = 0;
  std::string name, object, value, order, note;  // see trace.hpp
  StepStack stack;
};
using StepEvents = std::vector<StepEvent>;

struct StepThread {
  // "ready" or "done"; or it waits: "lock", "asleep", "timed", "join", "quiet" (until the others
  // sleep), "yielded" (until something changes).
  std::string state;
  std::string object = {};  // that it waits for
  int other = -1;           // the thread that it joins
  StepStack stack = {};
};

struct StepValue {
  std::string object;
  const void* address = nullptr;
  bool is_gone = false;
  std::string value = {};         // of an atomic, its newest store
  std::vector<int> threads = {};  // that hold the mutex, or sleep on the condition variable
  std::string name = {}, type = {};
  StepEvents uses = {};  // a few, also later ones, by which it can be named
};

struct StepOffer {
  StepMove move;
  StepEvents events;  // what it would do
};

struct StepView {
  std::size_t played = 0;        // fewer than the moves, if one of them was not possible
  std::vector<StepEvents> past;  // of the last few of these moves
  std::vector<StepThread> threads;
  std::vector<StepValue> values;
  std::vector<StepOffer> offers;
  // Empty while it goes on. "passed", the name of a Kind, "stub", or "spin": a loop without end,
  // while others could run.
  std::string end;
  std::string text;     // of the failure
  StepEvents culprits;  // that broke the rule together
};

struct StepLooks {
  // For a program that knows the names of its values, and shows only some of its lines.
  std::function<void(std::vector<StepValue>& values)> label = {};
  std::function<void(StepStack& stack)> trim = {};
  // For one that may call exit: would this work end the process? Asked before each look ahead.
  std::function<bool(const std::function<void()>& work)> would_exit = {};
};

StepView view_of(const StepSubject& subject, StepMoves moves, const StepLooks& looks = {});

std::string json_of(const StepView& view);
std::string state_json_of(const StepView& view, const std::vector<std::size_t>& targets);
std::string json_string(std::string_view text);

}  // namespace testkit::explore
