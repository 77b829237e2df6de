// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ReplicaNote: what a node notes of a replica in SQLite, in the same transaction as its rows.
//
// Interface:
//   note_of(note), read_note(bytes)   a replica as bytes, and back
//   note_of(group, vote, last)        of a region that has left this node (membership.hpp)
// Thread rule: value types.
#pragma once

#include <patina/cluster/raft_codec.hpp>
#include <patina/cluster/region.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace patina::cluster {

using Applied = raft::LastEntry;  // the last entry that is in the engine, and its term

struct ReplicaNote {
  Region region;
  Applied applied;
  raft::Configuration members;  // as of that entry. Notes of older programs have none
};

std::string note_of(const ReplicaNote& note);

// Of a region that has left.
std::string note_of(GroupId group, const raft::HardState& vote, const raft::LastEntry& last);

std::optional<ReplicaNote> read_note(std::string_view bytes);

}  // namespace patina::cluster
