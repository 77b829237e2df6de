// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NodePicture: a snapshot of a Raft node's visible state, and functions that print it in a report.
//
// Interface:
//   picture_of(node)             copies the node's status and the end of its log
//   state_text(picture)          "node 1: leader in term 2, ...", its log, and a line for each peer
//   change_text(before, after)   "commit 0 -> 2, peer 2's match_index 0 -> 2"; empty if nothing
//                                changed
// Thread rule: pure functions.
#pragma once

#include <patina/raft/node.hpp>

#include <string>
#include <vector>

namespace testkit::raft {

struct NodePicture {
  patina::raft::Status status;
  std::vector<patina::raft::LastEntry> log_end;
  std::string details;  // extra lines from node_traffic.hpp; picture_of() leaves this empty
};

NodePicture picture_of(const patina::raft::Node& node);
std::string state_text(const NodePicture& picture);
std::string change_text(const NodePicture& before, const NodePicture& after);

}  // namespace testkit::raft
