// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Adds a Raft node to a failure report: each input with the messages and state changes that it
// caused, the node's log, and the progress of its peers (testkit/notes.hpp).
//
// Interface:
//   with_notes(node, config)   returns a wrapper that forwards and notes each call, or `node`
//                              itself if notes are off. The config's features decide which details
//                              are shown
// The wrapper's only extra calls are status(), glance() and entry(), which are not learner's code.
// Thread rule: one thread.
#pragma once

#include <patina/raft/config.hpp>
#include <patina/raft/node.hpp>

#include <memory>

namespace testkit::raft {

std::unique_ptr<patina::raft::Node> with_notes(std::unique_ptr<patina::raft::Node> node,
                                               const patina::raft::Config& config);

}  // namespace testkit::raft
