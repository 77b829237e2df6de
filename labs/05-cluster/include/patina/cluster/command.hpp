// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Command: the content of an entry in a region's log. A leader computes it, all replicas apply it.
//
//   WriteRows   changes of rows, as the leader computed them for a transaction's request
//   Divide      the region is split: the new one begins at `at`
//   encode(command), decode_command(bytes)
//
// Each command names the epoch that its leader saw. If a split is applied between the proposal and
// the command, the command is for an old range, and no replica applies it (5b).
// Thread rule: value types.
#pragma once

#include <patina/cluster/region.hpp>
#include <patina/raft/bytes.hpp>
#include <patina/storage/batch.hpp>

#include <optional>
#include <string>
#include <utility>
#include <variant>

namespace patina::cluster {

struct WriteRows {
  storage::Batch batch;
  friend bool operator==(const WriteRows&, const WriteRows&) = default;
};

struct Divide {
  std::string at;
  GroupId right;  // the group of the new region, which no region has had
  friend bool operator==(const Divide&, const Divide&) = default;
};

struct Command {
  Epoch epoch;
  std::variant<WriteRows, Divide> what;
  friend bool operator==(const Command&, const Command&) = default;
};

raft::Bytes encode(const Command& command);

std::optional<Command> decode_command(const raft::Bytes& bytes);

}  // namespace patina::cluster
