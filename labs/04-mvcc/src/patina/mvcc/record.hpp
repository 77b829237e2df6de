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

inline std::string encode(const Lock& lock) {
  not_implemented("4a", "write each field of the lock");
}

inline std::optional<Lock> decode_lock(std::string_view bytes) {
  not_implemented("4a", "read the fields of a lock, and go past unknown ones");
}

inline std::string encode(const Record& record) {
  not_implemented("4a", "write each field of the record");
}

inline std::optional<Record> decode_record(std::string_view bytes) {
  not_implemented("4a", "read the fields of a record, and go past unknown ones");
}

}  // namespace patina::mvcc
