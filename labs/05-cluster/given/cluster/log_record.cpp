// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/cluster/log_record.hpp>

namespace patina::cluster {

void put(ByteWriter& writer, const raft::Restored& whole) {
  put(writer, whole.hard_state);
  writer.byte(whole.snapshot != nullptr ? 1 : 0);
  if (whole.snapshot != nullptr) put(writer, *whole.snapshot);
  writer.number(whole.entries.size());
  for (const raft::Entry& entry : whole.entries) put(writer, entry);
}

raft::Restored get_restored(ByteReader& reader) {
  raft::Restored whole;
  whole.hard_state = get_hard_state(reader);
  if (reader.byte() != 0)
    whole.snapshot = std::make_shared<const raft::Snapshot>(get_snapshot(reader));
  for (std::uint64_t left = reader.number(); left > 0 && reader.is_whole(); --left)
    whole.entries.push_back(get_entry(reader));
  return whole;
}

std::string encode_record(const LogRecord& record) {
  ByteWriter writer;
  writer.byte(static_cast<std::uint8_t>(record.what.index()));
  writer.number(record.group.value());
  if (const auto* state = std::get_if<raft::HardState>(&record.what)) put(writer, *state);
  if (const auto* entry = std::get_if<raft::Entry>(&record.what)) put(writer, *entry);
  if (const auto* kept = std::get_if<KeptSnapshot>(&record.what)) {
    writer.byte(kept->keeps_log ? 1 : 0);
    put(writer, *kept->snapshot);
  }
  if (const auto* whole = std::get_if<raft::Restored>(&record.what)) put(writer, *whole);
  return std::move(writer).take();
}

std::optional<LogRecord> decode_record(std::string_view bytes) {
  ByteReader reader(bytes);
  const std::uint8_t kind = reader.byte();
  LogRecord record{GroupId{reader.number()}, {}};
  if (kind == 0) {
    record.what = get_hard_state(reader);
  } else if (kind == 1) {
    record.what = get_entry(reader);
  } else if (kind == 2) {
    KeptSnapshot kept;
    kept.keeps_log = reader.byte() != 0;
    kept.snapshot = std::make_shared<const raft::Snapshot>(get_snapshot(reader));
    record.what = std::move(kept);
  } else if (kind == 3) {
    record.what = get_restored(reader);
  } else {
    return std::nullopt;
  }
  if (!reader.is_whole() || !reader.is_at_end()) return std::nullopt;
  return record;
}

}  // namespace patina::cluster
