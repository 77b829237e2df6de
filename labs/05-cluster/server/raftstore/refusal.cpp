// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/refusal.hpp>

namespace patina::cluster {

std::string replacement_advice(raft::NodeId node) {
  const std::string id = raft::to_string(node);
  return "Node " + id + " must not vote again, or acknowledged writes could be lost. Start a " +
         "node with a new folder, a new --id that --peers names too, and --join. Then retire " +
         "the old id with: patina remove " + id;
}

NodeError refusal_error(raft::NodeId node, raft::NodeId peer, Greeting::Verdict verdict) {
  const std::string name = "node " + raft::to_string(node);
  const std::string other = "node " + raft::to_string(peer);
  if (verdict == Greeting::Verdict::emptied)
    return {NodeError::Kind::damaged,
            other + " knows " + name + " with another data folder. If the right disk is not " +
                "mounted, mount it. Otherwise: " + replacement_advice(node)};
  if (verdict == Greeting::Verdict::rolled_back)
    return {NodeError::Kind::damaged,
            "this data folder is an older copy, or has lost the end of its log: " + other +
                " has seen a later state. If the other nodes run on copies instead, stop all, " +
                "and start all on their true folders. Otherwise: " + replacement_advice(node)};
  if (verdict == Greeting::Verdict::removed)
    return {NodeError::Kind::removed,
            name + " was removed from the cluster. To use this machine again, give it an empty " +
                "folder, a new --id and --join"};
  return {NodeError::Kind::foreign,
          other + " is in a running cluster that began with other nodes than --peers names. To " +
              "add this node, use --join"};
}

}  // namespace patina::cluster
