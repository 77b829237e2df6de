// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4a: keys as bytes, in an order that an engine can use.
//
// Interface:
//   encode_key(key)              the key of a lock's row
//   encode_version(key, at)      the key of a record's row, or of a long value's
//   decode_key(bytes)            the key again, or none if encode_key never writes these bytes
//   decode_version(bytes)        the key and the timestamp, or none, in the same way
//
// Contract:
//   - encoded keys sort in the order of the keys: encode_key(a) < encode_key(b) exactly if a < b.
//     This holds for all keys, also for an empty key and for keys with zero bytes. An engine
//     compares bytes as memcmp does; if one key is the beginning of another, it comes first;
//   - no encoded key is the beginning of another encoded key;
//   - encode_version(key, at) is encode_key(key) followed by 8 more bytes, and the newest version
//     of a key sorts first. So all versions of a key are neighbours, with no other key in between.
// TiKV cuts a key into groups of 8 bytes, with a marker after each group. Other encodings can keep
// this contract, too.
// Cost: linear in the number of bytes.
// Thread rule: pure functions.
// See also: TiKV's tikv_util/src/codec/bytes.rs.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/timestamp.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace patina::mvcc {

struct VersionKey {
  std::string key;
  Timestamp at;
  friend bool operator==(const VersionKey&, const VersionKey&) = default;
};

// Helpers of your own go here.

inline std::string encode_key(std::string_view key) {
  not_implemented("4a", "write bytes that sort as keys do, and show where they end");
}

inline std::optional<std::string> decode_key(std::string_view bytes) {
  not_implemented("4a", "read the key that encode_key wrote, or say that there is none");
}

inline std::string encode_version(std::string_view key, Timestamp at) {
  not_implemented("4a", "put 8 bytes after the encoded key that sort the newest first");
}

inline std::optional<VersionKey> decode_version(std::string_view bytes) {
  not_implemented("4a", "read the key and the timestamp that encode_version wrote");
}

}  // namespace patina::mvcc
