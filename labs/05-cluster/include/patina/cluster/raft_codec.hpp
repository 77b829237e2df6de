// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Raft's messages, entries and snapshots as bytes: on the network and in the node's log.
//
// Interface:
//   put(writer, entry), get_entry(reader)           likewise for HardState, Snapshot and Message
// Numbers that are mostly zero take a byte each; an entry of 100 bytes takes 110. Do not use a
// reader's results before reader.is_whole() is true.
// Thread rule: pure functions.
#pragma once

#include <patina/raft/message.hpp>
#include <patina/raft/ready.hpp>
#include <patina/storage/bytes_io.hpp>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <utility>

namespace patina::cluster {

using storage::ByteReader;
using storage::ByteWriter;

void put(ByteWriter& writer, const raft::Entry& entry);

raft::Entry get_entry(ByteReader& reader);

void put(ByteWriter& writer, const raft::HardState& state);

raft::HardState get_hard_state(ByteReader& reader);

void put(ByteWriter& writer, const raft::Snapshot& snapshot);

raft::Snapshot get_snapshot(ByteReader& reader);

void put(ByteWriter& writer, const raft::Message& m);

raft::Message get_message(ByteReader& reader);

}  // namespace patina::cluster
