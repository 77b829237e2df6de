// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// has_caught_up(status, node, earlier_commit): does a leader know that `node` has all that was
// committed a moment ago? Under load no follower is ever level with the leader itself.
// Thread rule: a pure function.
#pragma once

#include <patina/raft/ready.hpp>

#include <algorithm>

namespace patina::cluster {

inline bool has_caught_up(const raft::Status& status, raft::NodeId node,
                          raft::Index earlier_commit) {
  return std::ranges::any_of(status.peers, [&](const raft::PeerStatus& peer) {
    return peer.id == node && peer.match_index >= std::max(earlier_commit, raft::Index{1});
  });
}

}  // namespace patina::cluster
