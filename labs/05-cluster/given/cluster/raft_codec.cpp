// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/cluster/raft_codec.hpp>

namespace patina::cluster {

void put(ByteWriter& writer, const raft::Entry& entry) {
  writer.number(entry.index.value());
  writer.number(entry.term.value());
  writer.byte(static_cast<std::uint8_t>(entry.kind));
  writer.text(entry.data.view());
}

raft::Entry get_entry(ByteReader& reader) {
  raft::Entry entry;
  entry.index = raft::Index{reader.number()};
  entry.term = raft::Term{reader.number()};
  entry.kind = static_cast<raft::EntryKind>(reader.byte());
  entry.data = raft::Bytes(reader.text());
  return entry;
}

void put(ByteWriter& writer, const raft::HardState& state) {
  writer.number(state.term.value());
  writer.number(state.vote.value());
  writer.number(state.commit.value());
}

raft::HardState get_hard_state(ByteReader& reader) {
  raft::HardState state;
  state.term = raft::Term{reader.number()};
  state.vote = raft::NodeId{reader.number()};
  state.commit = raft::Index{reader.number()};
  return state;
}

void put(ByteWriter& writer, const raft::Snapshot& snapshot) {
  writer.number(snapshot.index.value());
  writer.number(snapshot.term.value());
  writer.text(snapshot.configuration.encode().view());
  writer.text(snapshot.data.view());
}

raft::Snapshot get_snapshot(ByteReader& reader) {
  raft::Snapshot snapshot;
  snapshot.index = raft::Index{reader.number()};
  snapshot.term = raft::Term{reader.number()};
  auto configuration = raft::Configuration::decode(raft::Bytes(reader.text()));
  if (configuration)
    snapshot.configuration = *std::move(configuration);
  else
    reader.fail();
  snapshot.data = raft::Bytes(reader.text());
  return snapshot;
}

void put(ByteWriter& writer, const raft::Message& m) {
  const int flags = (m.is_granted ? 1 : 0) | (m.is_last ? 2 : 0) | (m.is_transfer ? 4 : 0) |
                    (m.snapshot != nullptr ? 8 : 0);
  writer.byte(static_cast<std::uint8_t>(m.type));
  writer.byte(static_cast<std::uint8_t>(flags));
  for (const std::uint64_t number :
       {m.from.value(), m.to.value(), m.term.value(), m.log_index.value(), m.log_term.value(),
        m.commit.value(), m.hint_index.value(), m.hint_term.value(), m.round, m.session, m.offset})
    writer.number(number);
  writer.text(m.chunk.view());
  writer.number(m.entries.size());
  for (const raft::Entry& entry : m.entries) put(writer, entry);
  if (m.snapshot != nullptr) put(writer, *m.snapshot);
}

raft::Message get_message(ByteReader& reader) {
  raft::Message m;
  m.type = static_cast<raft::MessageType>(reader.byte());
  const std::uint8_t flags = reader.byte();
  m.from = raft::NodeId{reader.number()};
  m.to = raft::NodeId{reader.number()};
  m.term = raft::Term{reader.number()};
  m.log_index = raft::Index{reader.number()};
  m.log_term = raft::Term{reader.number()};
  m.commit = raft::Index{reader.number()};
  m.hint_index = raft::Index{reader.number()};
  m.hint_term = raft::Term{reader.number()};
  m.round = reader.number();
  m.session = reader.number();
  m.offset = reader.number();
  m.chunk = raft::Bytes(reader.text());
  m.is_granted = (flags & 1) != 0;
  m.is_last = (flags & 2) != 0;
  m.is_transfer = (flags & 4) != 0;
  for (std::uint64_t left = reader.number(); left > 0 && reader.is_whole(); --left)
    m.entries.push_back(get_entry(reader));
  if ((flags & 8) != 0) m.snapshot = std::make_shared<const raft::Snapshot>(get_snapshot(reader));
  return m;
}

}  // namespace patina::cluster
