// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws the stored rows for one transaction's keys. There may be hundreds of keys, which may be
// long and contain unusual bytes, and the timestamps may be of any size. Most keys are in the same
// state (Fate). One key, `odd`, may be in another state, and may have a long history and a large
// value.
#pragma once

#include <testkit/by_field.hpp>
#include <testkit/check.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/table.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

namespace testkit::mvcc {

struct DrawnTable {
  enum Fate { untouched, locked, committed, rolled_back, overwritten, blocked };
  static constexpr std::array fate_names = {"without rows",           "locked by it",
                                            "committed by it",        "rolled back",
                                            "erased since its start", "locked by another"};
  struct Key {
    std::string name, value;  // an empty value means that the transaction erases the key
    Fate fate;
  };
  std::uint64_t unit;
  Timestamp start;
  std::vector<Key> keys;
  std::vector<std::string> names;
  Key odd;
  std::string past;
  Table table;

  DrawnTable(Dice& dice, Fate usual) : unit(std::uint64_t{2} << dice.below(40)) {
    start = Timestamp{(unit << (3 + dice.below(21))) - unit};
    draw_keys(dice, usual);
    past = odd.name + " put " + to_string(at(-3)) + "@" + to_string(at(-2)) + " old;";
    step("transaction " + show(start) + " meets the rows: " + printable(past + " " + row(odd)));
    const int depth = static_cast<int>(dice.size(dice.one_in(3) ? 300 : 1));
    for (int i = 0; i < depth; ++i) past += odd.name + " rollback " + to_string(at(5 + i)) + ";";
    if (depth > 0) step(numbered("later rollbacks of others on this key: ", depth));
    if (keys.size() > 1)
      step(numbered("its other keys: ", keys.size() - 1) + ", " + fate_names[usual]);
    table.add(rows());
  }

  void draw_keys(Dice& dice, Fate usual) {
    static constexpr std::array values = {"x", "", "x*254", "x*255", "", "x*256", "x*257"};
    const std::string prefix(dice.size(dice.one_in(8) ? 300 : 9), 'k');
    const std::size_t count = 1 + dice.size(dice.one_in(4) ? 300 : 4);
    const std::size_t first_value = dice.below(values.size());
    for (std::size_t i = 0; i < count; ++i) {
      names.push_back(prefix + "k\xff\0"[i % 3] + std::to_string(i / 3));
      keys.push_back({names[i], values[(first_value + i) % values.size()], usual});
    }
    Key& chosen = keys[dice.below(count)];
    const auto other_fate = static_cast<Fate>(dice.below(6));
    if (dice.below(4) > 0) chosen.fate = other_fate;
    const std::size_t large_size = 65'535 + dice.below(3);
    if (dice.one_in(4)) chosen.value = numbered("x*", large_size);
    odd = chosen;
  }

  // Rows show a timestamp as a plain number, but a failed check shows a large one with its
  // milliseconds split off. This function gives both forms, so that a reader can match them.
  static std::string show(Timestamp moment) {
    if (patina::mvcc::milliseconds_of(moment) == 0) return patina::mvcc::to_string(moment);
    return patina::mvcc::to_string(moment) + " (" + in_full(moment) + ")";
  }

  bool are_all(const std::set<Fate>& fates) const {
    return std::ranges::all_of(keys, [&](const Key& key) { return fates.contains(key.fate); });
  }

  // Maps a small number to a timestamp. at(0) is the transaction's start, and at(2) its commit.
  Timestamp at(int moment) const { return start + unit * static_cast<std::uint64_t>(moment); }

  std::string row(const Key& key) const {
    const std::string write = (key.value.empty() ? " erase " : " put ") + to_string(start);
    if (key.fate == locked) return key.name + " lock" + write + " " + key.value;
    if (key.fate == committed) return key.name + write + "@" + to_string(at(2)) + " " + key.value;
    if (key.fate == rolled_back) return key.name + " rollback " + to_string(start);
    if (key.fate == blocked) return key.name + " lock erase " + to_string(at(-1));
    if (key.fate == untouched) return "";
    return key.name + " erase " + to_string(at(-1)) + "@" + to_string(at(3));
  }

  std::string rows() const {
    std::string text = past;
    for (const Key& key : keys) text += row(key) + ";";
    return text;
  }

  // Checks that the batch moves each key whose fate is in `from` to `to`, and changes nothing else.
  void expect(const Batch& batch, const std::set<Fate>& from = {}, Fate to = {}) {
    bool changes = false;
    for (Key& key : keys) {
      if (!from.contains(key.fate)) continue;
      if (key.fate >= overwritten) past += row(key) + ";";
      key.fate = to;
      changes = true;
    }
    if (!changes && batch.is_empty()) return;
    table.write(batch);
    const std::string stored_rows = printable(table.text());
    const std::string expected_rows = printable(Table(rows()).text());
    REQUIRE(by_field(stored_rows) == by_field(expected_rows));
    check(changes, "mvcc.request-work", "a request that changes nothing has an empty batch");
  }
};

}  // namespace testkit::mvcc
