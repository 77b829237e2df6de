// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Measures the election timeout of a leader that steps down. Before task 3e, nothing makes a leader
// step down within its own term. So the tests of 3a call become_follower() directly.
// labs/03-raft/tests/subject.cpp defines the function below, so that a learner's edit recompiles no
// test.
#pragma once

#include <patina/raft/config.hpp>

namespace testkit::raft {

// A candidate receives all votes after `election_ticks` ticks. Then become_follower() is called
// with its current term. Returns the number of ticks until the node starts its next election,
// capped at 100.
patina::raft::Ticks wait_after_stepping_down(const patina::raft::Config& config,
                                             patina::raft::Ticks election_ticks);

}  // namespace testkit::raft
