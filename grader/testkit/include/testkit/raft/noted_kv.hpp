// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Calls a key-value state machine, and notes each call and its result for a failure report
// (testkit/notes.hpp).
//
// Interface: noted_apply(machine, index, command), noted_query(machine, question).
// Thread rule: one thread.
#pragma once

#include <patina/raft/state_machine.hpp>

namespace testkit::kv {

patina::raft::Bytes noted_apply(patina::raft::StateMachine& machine, patina::raft::Index index,
                                const patina::raft::Bytes& command);
patina::raft::Bytes noted_query(const patina::raft::StateMachine& machine,
                                const patina::raft::Bytes& question);

}  // namespace testkit::kv
