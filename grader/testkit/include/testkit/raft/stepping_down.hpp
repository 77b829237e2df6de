// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A leader steps down within its term only from 3e on, so 3a's tests call that rule by hand.
// labs/03-raft/tests/subject.cpp defines the function, so that an edit compiles no test again.
#pragma once

#include <patina/raft/config.hpp>

namespace testkit::raft {

// A candidate gets all votes after `election_ticks`, and then become_follower() with its own term.
// Returns the ticks until it stands again, and at most 100.
patina::raft::Ticks wait_after_stepping_down(const patina::raft::Config& config,
                                             patina::raft::Ticks election_ticks);

}  // namespace testkit::raft
