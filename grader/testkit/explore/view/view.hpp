// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// view_of() computes all that the game "You Are the Scheduler" and ./grade step show (decision
// 0086).
//
// Interface:
//   view_of(subject, moves, looks)   plays the moves from the start, and returns what to draw
//   json_of(view)                    one line of JSON, for grader/workshop/scheduler/engine.js
//   state_json_of(view, targets)     the same without the past moves; the offer at index i gets the
//                                    field "to" with the value targets[i]
//
// A stack is a list of "file:line", innermost first, without the frames of std and the testkit.
// An object is named as in a report: "atomic 1".
// ENSURES: the view depends on the program and the moves alone.
// REQUIRES: as in moves.hpp.
// Thread rule: one OS thread.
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
  // "ready", "done", or the reason why the thread waits: "lock", "asleep", "timed", "join", "quiet"
  // (until the others sleep), "yielded" (until something changes).
  std::string state;
  std::string object = {};  // the object that the thread waits for
  int other = -1;           // the thread that it joins
  StepStack stack = {};
};

struct StepValue {
  std::string object;
  const void* address = nullptr;
  bool is_gone = false;
  std::string value = {};  // for an atomic, the value of its newest store
  // The threads that hold the mutex, or that sleep on the condition variable.
  std::vector<int> threads = {};
  std::string name = {}, type = {};
  // A few operations on the object, including future ones. Their source lines help a caller to
  // find a readable name for the object.
  StepEvents uses = {};
};

struct StepOffer {
  StepMove move;
  StepEvents events;  // the events that this move would cause
};

struct StepView {
  std::size_t played = 0;        // the number of moves played; stops at an impossible move
  std::vector<StepEvents> past;  // the events of the most recent moves
  std::vector<StepThread> threads;
  std::vector<StepValue> values;
  std::vector<StepOffer> offers;
  // How the execution has ended; empty if it has not. One of "passed", the name of a failure's
  // Kind, "stub", or "spin" (a thread looped endlessly although others could run).
  std::string end;
  std::string text;     // describes the failure
  StepEvents culprits;  // the events that together caused the failure
};

struct StepLooks {
  // Optional hooks. `label` gives the values their names, and `trim` removes frames from a stack.
  std::function<void(std::vector<StepValue>& values)> label = {};
  std::function<void(StepStack& stack)> trim = {};
  // For a program that may call exit(): returns true iff `work` would end the process. It is called
  // before each trial run of moves that the player has not made yet.
  std::function<bool(const std::function<void()>& work)> would_exit = {};
};

StepView view_of(const StepSubject& subject, StepMoves moves, const StepLooks& looks = {});

std::string json_of(const StepView& view);
std::string state_json_of(const StepView& view, const std::vector<std::size_t>& targets);
std::string json_string(std::string_view text);

}  // namespace testkit::explore
