// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Judges the instructions for a picture by the six rules of 5h.
//
// Where the contract leaves a choice, such as which of two dead voters goes, the referee accepts
// each answer, and goes on from the one that was given. It calls none of the learner's functions.
// Thread rule: a pure function.
#pragma once

#include <patina/cluster/picture.hpp>

#include <optional>
#include <string>
#include <vector>

namespace testkit::cluster {

struct PlacementFault {
  const char* rule;
  std::string sentence;  // what was expected of the first region that is wrong
};

// What halving_key has to give.
std::optional<std::string> best_cut(const std::vector<std::string>& asked);

// REQUIRES: limits.replicas >= 2.
std::optional<PlacementFault> placement_fault(
    const patina::cluster::Picture& picture, const patina::cluster::Limits& limits,
    const std::vector<patina::cluster::Instruction>& given);

}  // namespace testkit::cluster
