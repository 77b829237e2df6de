// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The rows of a range of keys, in all three families.
//
// Interface:
//   for_each_row(view, keys, visit)   calls visit(family, key, value) for each row
// Thread rule: a pure function.
#pragma once

#include <patina/cluster/region.hpp>
#include <patina/mvcc/key.hpp>
#include <patina/storage/engine.hpp>

#include <memory>
#include <optional>
#include <string>

namespace patina::cluster {

// Rows of a key begin with its encoding, which sorts as the keys do.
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

}  // namespace patina::cluster
