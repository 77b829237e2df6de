// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The rows of a range of keys, in all three families: to copy a region, and to clear it.
//
// Interface:
//   pages_of(view, keys, bytes)     batches that put all rows, each of some `bytes` at the most; at
//                                   least one, maybe empty
//   clearing(view, keys)            a batch that erases them
// Thread rule: pure functions.
#pragma once

#include <patina/cluster/region.hpp>
#include <patina/mvcc/key.hpp>
#include <patina/storage/engine.hpp>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::cluster {

// Calls visit(family, key, value) for each row. Rows of a key begin with its encoding, which sorts
// as the keys do.
template <class Visit>
void for_each_row(const storage::View& view, const KeyRange& keys, Visit&& visit) {
  const std::string begin = mvcc::encode_key(keys.begin);
  const std::optional<std::string> end =
      keys.end ? std::optional(mvcc::encode_key(*keys.end)) : std::nullopt;
  for (const storage::Family family : storage::families) {
    const std::unique_ptr<storage::Cursor> cursor = view.cursor(family);
    for (cursor->seek(begin); cursor->is_valid(); cursor->next()) {
      if (end && cursor->key() >= *end) break;
      visit(family, cursor->key(), cursor->value());
    }
  }
}

std::vector<storage::Batch> pages_of(const storage::View& view, const KeyRange& keys,
                                     std::size_t bytes_max);

storage::Batch clearing(const storage::View& view, const KeyRange& keys);

}  // namespace patina::cluster
