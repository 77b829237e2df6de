// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks the instructions for a Picture (the state of a cluster) against the six rules of 5h.
//
// Where the contract leaves a choice, such as which of two dead voters to remove, the referee
// accepts any legal choice and continues from it. The referee calls none of the learner's code.
// Thread rule: a pure function.
#pragma once

#include <patina/cluster/picture.hpp>

#include <optional>
#include <string>
#include <vector>

namespace testkit::cluster {

struct PlacementFault {
  const char* rule;
  std::string sentence;  // what was expected for the first region with a wrong instruction
};

// The result that halving_key() must return for these keys.
std::optional<std::string> best_cut(const std::vector<std::string>& asked);

// REQUIRES: limits.replicas >= 2.
std::optional<PlacementFault> placement_fault(
    const patina::cluster::Picture& picture, const patina::cluster::Limits& limits,
    const std::vector<patina::cluster::Instruction>& given);

}  // namespace testkit::cluster
