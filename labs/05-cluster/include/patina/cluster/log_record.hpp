// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// LogRecord: one record of a node's log, for one of its Raft groups.
//
//   raft::HardState    term, vote and commit index; a later one replaces it
//   raft::Entry        replaces the entry at its index, and removes all later ones
//   KeptSnapshot       replaces all entries up to its index. keeps_log: later entries stay;
//                      otherwise it came from a leader, and removes all entries of the group
//   raft::Restored     the whole state of the group, which replaces all earlier records. (One by
//                      one they couldn't be written again: the first entry would replace the
//                      others)
//
// encode_record(record), decode_record(bytes): nothing where the bytes are none
// Thread rule: value types.
#pragma once

#include <patina/cluster/raft_codec.hpp>
#include <patina/cluster/region.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

namespace patina::cluster {

struct KeptSnapshot {
  raft::SnapshotPtr snapshot;
  bool keeps_log = true;
};

struct LogRecord {
  GroupId group;
  std::variant<raft::HardState, raft::Entry, KeptSnapshot, raft::Restored> what;
};

void put(ByteWriter& writer, const raft::Restored& whole);

raft::Restored get_restored(ByteReader& reader);

std::string encode_record(const LogRecord& record);

std::optional<LogRecord> decode_record(std::string_view bytes);

}  // namespace patina::cluster
