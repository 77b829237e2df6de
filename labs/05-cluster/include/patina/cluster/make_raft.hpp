// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// make_raft(config, restored): lab 03's raft::Raft, behind its interface.
//
// Only make_raft.cpp includes the implementation, so that lab 05 compiles it once. Code that sees
// only the class (raft_node.hpp) links to the member functions that are compiled there.
// Thread rule: the node belongs to one thread.
#pragma once

#include <patina/raft/node.hpp>

#include <memory>

namespace patina::cluster {

std::unique_ptr<raft::Node> make_raft(const raft::Config& config, const raft::Restored& restored);

}  // namespace patina::cluster
