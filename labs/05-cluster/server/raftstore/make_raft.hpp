// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// make_raft(config, restored): a Raft node of lab 03, behind its interface.
//
// Only make_raft.cpp includes the implementation, so that lab 05 compiles it once.
// Thread rule: the node belongs to one thread.
#pragma once

#include <patina/raft/node.hpp>

#include <memory>

namespace patina::cluster {

std::unique_ptr<raft::Node> make_raft(const raft::Config& config, const raft::Restored& restored);

}  // namespace patina::cluster
