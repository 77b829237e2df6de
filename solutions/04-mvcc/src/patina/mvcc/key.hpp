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
// BEGIN SOLUTION(4a)
// STUB:
inline constexpr std::size_t group_bytes = 8;
inline constexpr std::size_t timestamp_bytes = 8;
// END SOLUTION

inline std::string encode_key(std::string_view key) {
  // BEGIN SOLUTION(4a)
  // STUB: not_implemented("4a", "write bytes that sort as keys do, and show where they end");
  std::string bytes;
  bytes.reserve((key.size() / group_bytes + 1) * (group_bytes + 1));
  // A key of whole groups gets one more, all filling: the marker says whether the key goes on, and
  // "no" sorts before "yes". (Mutant 4a-no-last-group.)
  for (bool is_last = false; !is_last;) {
    const std::string_view group = key.substr(0, group_bytes);
    const std::size_t filling = group_bytes - group.size();
    bytes.append(group).append(filling, '\0') += static_cast<char>(0xff - filling);
    key.remove_prefix(group.size());
    is_last = filling > 0;
  }
  return bytes;
  // END SOLUTION
}

inline std::optional<std::string> decode_key(std::string_view bytes) {
  // BEGIN SOLUTION(4a)
  // STUB: not_implemented("4a", "read the key that encode_key wrote, or say that there is none");
  std::string key;
  while (bytes.size() > group_bytes) {
    const std::size_t filling = 0xff - static_cast<std::uint8_t>(bytes[group_bytes]);
    if (filling > group_bytes) return std::nullopt;
    const std::string_view group = bytes.substr(0, group_bytes);
    key += group.substr(0, group_bytes - filling);
    if (group.find_first_not_of('\0', group_bytes - filling) != group.npos) return std::nullopt;
    bytes.remove_prefix(group_bytes + 1);
    if (filling > 0) return bytes.empty() ? std::optional(std::move(key)) : std::nullopt;
  }
  return std::nullopt;  // it has no last group
  // END SOLUTION
}

inline std::string encode_version(std::string_view key, Timestamp at) {
  // BEGIN SOLUTION(4a)
  // STUB: not_implemented("4a", "put 8 bytes after the encoded key that sort the newest first");
  std::string bytes = encode_key(key);
  for (int shift = 56; shift >= 0; shift -= 8) bytes += static_cast<char>(~at.value() >> shift);
  return bytes;
  // END SOLUTION
}

inline std::optional<VersionKey> decode_version(std::string_view bytes) {
  // BEGIN SOLUTION(4a)
  // STUB: not_implemented("4a", "read the key and the timestamp that encode_version wrote");
  if (bytes.size() < timestamp_bytes) return std::nullopt;
  std::uint64_t number = 0;
  for (const char byte : bytes.substr(bytes.size() - timestamp_bytes))
    number = number << 8 | static_cast<std::uint8_t>(byte);
  bytes.remove_suffix(timestamp_bytes);
  std::optional<std::string> key = decode_key(bytes);
  if (!key) return std::nullopt;
  return VersionKey{std::move(*key), Timestamp{~number}};
  // END SOLUTION
}

}  // namespace patina::mvcc
