// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Creates the Raft nodes with the same code as the tests use, and reads their election timers.
#include "../../tests/subject.cpp"
#include "../../tests/surroundings.cpp"

#include "stage.hpp"

namespace live {

ElectionTimer election_timer_of(const patina::raft::Node& node) {
  const auto& raft = dynamic_cast<const patina::raft::Raft&>(node);
  return {raft.election_elapsed_ticks(), raft.election_timeout_ticks()};
}

}  // namespace live
