// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/replica_note.hpp>

namespace patina::cluster {

std::string note_of(const ReplicaNote& note) {
  storage::ByteWriter writer;
  writer.number(note.applied.index.value());
  writer.number(note.applied.term.value());
  put(writer, note.region);
  writer.text(note.members.encode().view());
  return std::move(writer).take();
}

std::string note_of(GroupId group, const raft::HardState& vote, const raft::LastEntry& last) {
  storage::ByteWriter writer;
  writer.number(group.value());
  put(writer, vote);
  writer.number(last.index.value());
  writer.number(last.term.value());
  return std::move(writer).take();
}

std::optional<ReplicaNote> read_note(std::string_view bytes) {
  storage::ByteReader reader(bytes);
  ReplicaNote note;
  note.applied.index = raft::Index{reader.number()};
  note.applied.term = raft::Term{reader.number()};
  note.region = get_region(reader);
  if (!reader.is_whole()) return std::nullopt;
  if (reader.is_at_end()) return note;
  std::optional<raft::Configuration> members =
      raft::Configuration::decode(raft::Bytes(reader.text()));
  if (!reader.is_whole() || !members) return std::nullopt;
  note.members = std::move(*members);
  return note;
}

}  // namespace patina::cluster
