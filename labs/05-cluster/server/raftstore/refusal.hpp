// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a node tells its operator when its data folder must not vote.
//
// Interface:
//   replacement_advice(node)              what to do if the true folder is lost
//   refusal_error(node, peer, verdict)    why `node` stops, after this verdict of `peer`
// Thread rule: pure functions.
#pragma once

#include <patina/cluster/node_questions.hpp>
#include <server/common/node_error.hpp>

#include <string>

namespace patina::cluster {

std::string replacement_advice(raft::NodeId node);
NodeError refusal_error(raft::NodeId node, raft::NodeId peer, Greeting::Verdict verdict);

}  // namespace patina::cluster
