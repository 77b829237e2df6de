// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// has_caught_up(status, node, earlier_commit): does the leader know that `node` has all entries
// that were committed a moment ago? The current commit index would be too strict, because under
// load a follower always trails its leader a little.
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
