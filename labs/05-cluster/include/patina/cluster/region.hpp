// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Region: a range of keys that one Raft group holds. All regions together hold each key once.
//
// Interface:
//   GroupId          a Raft group; map_group holds timestamps and the map of regions, and no keys
//   Epoch            how often a region's range has changed: raised by each split
//   KeyRange         from `begin` up to, and without, `end`; without an end: to the last key
//   Region           a range, its group and its epoch
//
// A request that was made for an old range must not be served with the new one. So each request,
// and each entry of a region's log, names its epoch (5b).
// Thread rule: value types.
#pragma once

#include <patina/base/strong.hpp>
#include <patina/storage/bytes_io.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

namespace patina::cluster {

struct GroupIdTag;
struct EpochTag;
using GroupId = base::Strong<GroupIdTag, std::uint64_t>;
using Epoch = base::Strong<EpochTag, std::uint64_t>;

inline constexpr GroupId map_group{0};
inline constexpr GroupId first_region{1};  // holds all keys until it is split

inline std::string to_string(GroupId group) { return std::to_string(group.value()); }
inline std::string to_string(Epoch epoch) { return std::to_string(epoch.value()); }

struct KeyRange {
  std::string begin;
  std::optional<std::string> end;

  bool has(std::string_view key) const { return key >= begin && (!end || key < *end); }
  bool has(const KeyRange& other) const {
    return other.begin >= begin && (!end || (other.end && *other.end <= *end));
  }
  bool overlaps(const KeyRange& other) const {
    return (!end || other.begin < *end) && (!other.end || begin < *other.end);
  }
  friend bool operator==(const KeyRange&, const KeyRange&) = default;
};

// The range that holds `key` and nothing else: a zero byte after it is the next key there is.
inline KeyRange only(std::string_view key) { return {std::string(key), std::string(key) + '\0'}; }

struct Region {
  GroupId group;
  KeyRange keys;
  Epoch epoch{1};
  friend bool operator==(const Region&, const Region&) = default;
};

inline auto fields(KeyRange& k) { return std::tie(k.begin, k.end); }
inline auto fields(Region& r) { return std::tie(r.group, r.keys, r.epoch); }

inline void put(storage::ByteWriter& writer, const Region& region) {
  writer.number(region.group.value());
  writer.number(region.epoch.value());
  writer.text(region.keys.begin);
  writer.byte(region.keys.end ? 1 : 0);
  if (region.keys.end) writer.text(*region.keys.end);
}

inline Region get_region(storage::ByteReader& reader) {
  Region region;
  region.group = GroupId{reader.number()};
  region.epoch = Epoch{reader.number()};
  region.keys.begin = reader.text();
  if (reader.byte() != 0) region.keys.end = std::string(reader.text());
  return region;
}

}  // namespace patina::cluster
