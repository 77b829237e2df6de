// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/mvcc/safepoint.hpp>

namespace patina::mvcc {

Timestamp decode_safepoint(std::string_view bytes) {
  return Timestamp{storage::ByteReader(bytes).number()};
}

Timestamp safepoint_in(const storage::View& view) {
  const std::optional<std::string> bytes = view.get(storage::Family::data, safepoint_row);
  return bytes ? decode_safepoint(*bytes) : Timestamp{};
}

std::optional<Timestamp> safepoint_in(const storage::Batch& batch) {
  for (const storage::Change& change : batch.changes())
    if (change.family == storage::Family::data && change.key == safepoint_row && change.value)
      return decode_safepoint(*change.value);
  return std::nullopt;
}

void keep_safepoint(storage::Batch& batch, Timestamp at) {
  storage::ByteWriter writer;
  writer.number(at.value());
  batch.put(storage::Family::data, std::string(safepoint_row), std::move(writer).take());
}

}  // namespace patina::mvcc
