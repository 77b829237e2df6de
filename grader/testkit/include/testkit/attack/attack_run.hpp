// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Plays a script of task 3j on one of that task's Raft implementations, and stops as soon as the
// script has done harm, which means that it has made the implementation misbehave. Raft 0 is the
// implementation without a bug.
// Thread rule: one thread.
#pragma once

#include <testkit/attack/attack_file.hpp>
#include <testkit/raft/small_scope.hpp>
#include <testkit/transcript.hpp>

namespace testkit::attack {

inline constexpr std::size_t messages_max = 1000;

struct AttackRun {
  std::string harm;           // a description of the harm; empty if there was none
  bool is_cut_short = false;  // the run was stopped at messages_max
  // For each command that was played, its effects as a transcript shows them.
  std::vector<Lines> effects;
  std::vector<raft::RunMoment> moments;
};

// REQUIRES: the script has no error.
AttackRun play_attack(const Script& script, int raft_number);

// Describes where the two runs first differ.
// REQUIRES: both runs have played the whole script.
std::string why_harmless(const Script& script, const AttackRun& faulty, const AttackRun& right);

}  // namespace testkit::attack
