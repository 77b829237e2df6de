// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws keys with many versions. Each choice uses one random number (a roll), and 0 gives the
// simplest case, so that shrinking can remove the rows one by one.
//
// Timestamps are relative to rows.start. A key has up to five records, one in each of the time
// slots 20, 30, 40, 50 and 60. A record's transaction starts either at the slot's time or before
// time 20, and commits 4 after the slot's time.
#include <testkit/mvcc/drawn_versions.hpp>

#include <testkit/mvcc/words.hpp>

#include <algorithm>
#include <array>

namespace testkit::mvcc {
namespace {

using patina::mvcc::Timestamp;

constexpr std::size_t slot_count = 5;

Timestamp slot_at(const DrawnHistory& rows, std::size_t slot) {
  return rows.start + 20 + 10 * slot;
}

void draw_record(const DrawnHistory& rows, KeyHistory& key, std::size_t slot, std::size_t roll) {
  const Timestamp start = slot_at(rows, slot);
  const Timestamp early_start = rows.start + 2 + 2 * slot;
  const Timestamp commit = start + 4;
  const std::string long_value(256, static_cast<char>('p' + slot));
  if (roll == 1) key.add_commit(start, commit, long_value.substr(0, 1));
  if (roll == 2 || roll == 3) key.add_commit(start, commit, std::nullopt);
  if (roll == 4 || roll == 5) key.roll_back(start);
  if (roll == 6) key.add_commit(start, commit, long_value);
  if (roll == 7) key.add_commit(early_start, commit, long_value);
  if (roll == 8) key.add_commit(early_start, commit, "");
}

// May add a lock, whose transaction starts 6 after the time of a random slot. No other transaction
// can commit on a locked key, so the lock's min_commit is later than every commit of the key.
void draw_lock(const DrawnHistory& rows, KeyHistory& key, Dice& dice) {
  const std::size_t kind = dice.below(10);
  const Timestamp start = slot_at(rows, dice.below(slot_count)) + 6;
  if (kind == 0 || kind > 5) return;
  const KeyHistory::Entry* const version = key.version_at(patina::mvcc::newest);
  Timestamp min_commit = std::max(start, version == nullptr ? start : version->at) + 1;
  if (kind == 2) min_commit = std::max(min_commit, start + 18);
  if (kind == 5) min_commit = patina::mvcc::newest;
  KeyHistory::Value value = std::string(kind == 3 ? 256 : 1, 'l');
  if (kind >= 4) value.reset();
  key.add_lock({{}, kind % 2 == 1 ? key.name : "p", start, 1000, min_commit, {}}, value);
}

}  // namespace

void draw_versions(DrawnHistory& rows, Dice& dice) {
  static constexpr std::array<std::uint64_t, 4> bases = {0, 220, (1ULL << 32) - 40, 1ULL << 60};
  const std::string zero(1, '\0');
  const std::array<std::array<std::string, 4>, 4> names = {
      {{"a", "b", "c", "d"},
       {"k", "k" + zero, "k\xff", "\xff"},
       {"abcdefg", "abcdefgh", "abcdefgh" + zero, "abcdefghi"},
       {"", zero, "a", "ab"}}};
  rows.start = Timestamp{bases[dice.below(bases.size())]};
  for (const std::string& name : names[dice.below(names.size())]) {
    KeyHistory& key = rows.keys.emplace_back();
    key.name = name;
    const std::size_t choices = dice.one_in(2) ? 24 : 10;  // few records, or many
    for (std::size_t slot = 0; slot < slot_count; ++slot)
      draw_record(rows, key, slot, dice.below(choices));
    draw_lock(rows, key, dice);
  }
}

Timestamp draw_boundary(const DrawnHistory& rows, Dice& dice) {
  static constexpr std::array<std::uint64_t, 7> offsets = {8, 4, 0, 3, 5, 6, 7};
  const Timestamp slot = slot_at(rows, slot_count - 1 - dice.below(slot_count));
  return slot + offsets[dice.below(offsets.size())];
}

DrawnRange draw_range(const DrawnHistory& rows, Dice& dice) {
  const auto draw_bound = [&]() -> std::optional<std::string> {
    const std::size_t roll = dice.below(4 * rows.keys.size());
    if (roll == 0 || roll > 2 * rows.keys.size()) return std::nullopt;
    return rows.keys[(roll - 1) / 2].name + std::string((roll - 1) % 2, '\0');
  };
  DrawnRange range;
  range.begin = draw_bound().value_or("");
  range.end = draw_bound();
  if (range.end && *range.end < range.begin) std::swap(range.begin, *range.end);
  return range;
}

std::string DrawnRange::show() const {
  return "[\"" + printable(begin) + "\", " + (end ? "\"" + printable(*end) + "\")" : "the end)");
}

}  // namespace testkit::mvcc
