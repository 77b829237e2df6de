// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/drawn_key.hpp>

namespace testkit::mvcc {

DrawnKey draw_key(patina::base::Random& random, const std::string& name) {
  DrawnKey key;
  key.name = name;
  const auto add = [&](const std::string& row) {
    key.rows += (key.rows.empty() ? "" : "; ") + name + " " + row;
  };
  // Adds `count` records of other transactions, and returns true iff any of them is a commit.
  const auto others = [&](std::uint64_t from, std::uint64_t count) {
    bool has_committed = false;
    for (std::uint64_t i = 0; i < count; ++i, from += 10) {
      const std::string moments = std::to_string(from) + "@" + std::to_string(from + 4);
      const std::string value = "v" + std::to_string(from);
      const std::uint64_t kind = random.below(4);
      if (kind == 0) add("rollback " + std::to_string(from));
      if (kind == 1) add("erase " + moments);
      if (kind > 1) add("put " + moments + " " + value);
      if (kind > 0 && from < drawn_start.value()) key.old_value = kind == 1 ? "" : value;
      has_committed |= kind > 0;
    }
    return has_committed;
  };
  others(100, random.below(5));
  key.fate = static_cast<DrawnKey::Fate>(random.below(4));
  if (key.fate == DrawnKey::locked) {
    add(random.chance(1, 2) ? "lock put 1000 new" : "lock put 1000 n*300");
    if (random.chance(1, 3)) add("rollback 1006");
    return key;
  }
  if (key.fate == DrawnKey::committed) add("put 1000@1010 new");
  if (key.fate == DrawnKey::rolled_back) add("rollback 1000");
  key.is_overwritten = others(1020, random.below(4));
  key.is_locked_by_other = random.chance(1, 3);
  if (key.is_locked_by_other) add(random.chance(1, 2) ? "lock put 2000 other" : "lock erase 2000");
  return key;
}

}  // namespace testkit::mvcc
