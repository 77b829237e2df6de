// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The one way in which a leader changes the members of its Raft group.
//
// Interface:
//   co_await change_safely(context, group, next, copies)   proposes `next`, unless that is unsafe
//   copies_to_keep(config, group)   the number of healthy voters that a change must preserve
//
// A node that died a moment ago still counts as alive everywhere. So the leader probes the voters
// before it changes them. A voter is healthy if it answers that it follows this leader, and has all
// committed entries. The new set of voters needs:
//   - a healthy majority, which includes everyone who gains a vote;
//   - as many healthy voters as the old set has, or at least `copies`.
// An unsafe change is dropped without an error. The caller's next attempt starts from the group's
// state at that time.
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/store_context.hpp>

#include <cstddef>

namespace patina::cluster {

std::size_t copies_to_keep(const NodeConfig& config, GroupId group);

// REQUIRES: this node has the group. The change is dropped if the group's members change while the
// voters are being probed.
Task<void> change_safely(const StoreContext& context, GroupId group, raft::Configuration next,
                         std::size_t copies);

}  // namespace patina::cluster
