// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4a: locks and records as bytes. These bytes are the values of their rows.
//
// Interface:
//   encode(lock), encode(record)
//   decode_lock(bytes), decode_record(bytes)      none if these bytes are no lock, or no record
//
// Contract:
//   - a lock or record is the same after encoding and decoding. An empty short value differs from
//     no short value, and keys and values may contain zero bytes. Leave `secondaries` out: task
//     4h adds it as a later field;
//   - decoding refuses an empty string, a kind that does not exist, and a later field that is cut
//     short. A part of the bytes never decodes to the same as all of them;
//   - later versions of the store add fields. They append each new field to the bytes that
//     your encode() writes: a byte from 128 to 255, which names the field, and then a text. Your
//     decode functions skip fields that they do not know, so an older version can read the store.
// ByteWriter and ByteReader (storage/bytes_io.hpp) write and read numbers and texts. A text is
// written with its size. You choose the rest of the format.
// Cost: linear in the number of bytes.
// Thread rule: pure functions.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/records.hpp>
#include <patina/storage/bytes_io.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace patina::mvcc {

// Helpers of your own go here.
// BEGIN SOLUTION(4a)
// STUB:
inline constexpr std::uint8_t first_unknown_field = 128;

// The last known field: "none" is one byte, and a value its size and itself.
inline void write_short_value(storage::ByteWriter& writer,
                              const std::optional<std::string>& value) {
  writer.byte(value ? 1 : 0);
  if (value) writer.text(*value);
}

inline std::optional<std::string> read_short_value(storage::ByteReader& reader) {
  if (reader.byte() == 0) return std::nullopt;
  return std::string(reader.text());
}

// Was everything there, and is the rest fields that came later?
inline bool ends_well(storage::ByteReader& reader) {
  while (!reader.is_at_end()) {
    if (reader.byte() < first_unknown_field) return false;
    reader.text();
  }
  return reader.is_whole();
}
// END SOLUTION

inline std::string encode(const Lock& lock) {
  // BEGIN SOLUTION(4a)
  // STUB: not_implemented("4a", "write each field of the lock");
  storage::ByteWriter writer;
  writer.byte(static_cast<std::uint8_t>(lock.kind));
  writer.text(lock.primary);
  writer.number(lock.start.value());
  writer.number(lock.ttl_ms);
  writer.number(lock.min_commit.value());
  write_short_value(writer, lock.short_value);
  return std::move(writer).take();
  // END SOLUTION
}

inline std::optional<Lock> decode_lock(std::string_view bytes) {
  // BEGIN SOLUTION(4a)
  // STUB: not_implemented("4a", "read the fields of a lock, and go past unknown ones");
  storage::ByteReader reader(bytes);
  Lock lock;
  const std::uint8_t kind = reader.byte();
  if (kind > static_cast<std::uint8_t>(LockKind::erase)) return std::nullopt;
  lock.kind = static_cast<LockKind>(kind);
  lock.primary = reader.text();
  lock.start = Timestamp{reader.number()};
  lock.ttl_ms = reader.number();
  lock.min_commit = Timestamp{reader.number()};
  lock.short_value = read_short_value(reader);
  return ends_well(reader) ? std::optional(std::move(lock)) : std::nullopt;
  // END SOLUTION
}

inline std::string encode(const Record& record) {
  // BEGIN SOLUTION(4a)
  // STUB: not_implemented("4a", "write each field of the record");
  storage::ByteWriter writer;
  writer.byte(static_cast<std::uint8_t>(record.kind));
  writer.number(record.start.value());
  write_short_value(writer, record.short_value);
  return std::move(writer).take();
  // END SOLUTION
}

inline std::optional<Record> decode_record(std::string_view bytes) {
  // BEGIN SOLUTION(4a)
  // STUB: not_implemented("4a", "read the fields of a record, and go past unknown ones");
  storage::ByteReader reader(bytes);
  Record record;
  const std::uint8_t kind = reader.byte();
  if (kind > static_cast<std::uint8_t>(RecordKind::rollback)) return std::nullopt;
  record.kind = static_cast<RecordKind>(kind);
  record.start = Timestamp{reader.number()};
  record.short_value = read_short_value(reader);
  return ends_well(reader) ? std::optional(std::move(record)) : std::nullopt;
  // END SOLUTION
}

}  // namespace patina::mvcc
