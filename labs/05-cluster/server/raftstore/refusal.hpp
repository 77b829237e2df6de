// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The error messages for the operator of a node whose data folder the cluster has refused.
//
// Interface:
//   replacement_advice(node)              how to replace the node if its current folder is lost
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
