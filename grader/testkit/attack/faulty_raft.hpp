// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The eight buggy Raft implementations of task 3j. Each wraps a correct node, and tampers with that
// node's inputs or outputs. Raft 0 is the correct node without a bug.
// Thread rule: one thread.
#pragma once

#include <testkit/raft/replica.hpp>

namespace testkit::attack {

std::unique_ptr<raft::Node> make_faulty_raft(int number, const raft::Config& config,
                                             raft::Restored restored);

// Describes the bug of Raft `number`, for a learner whose attack has succeeded. REQUIRES: a number
// from 1 to 8.
const char* bug_of(int number);

}  // namespace testkit::attack
