// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws the stored rows for one transaction's keys. There may be hundreds of keys, which may be
// long and contain unusual bytes, and the timestamps may be of any size. Most keys are in the same
// state (Fate). One key, `odd`, may be in another state, and may have a long history and a large
// value.
// Tests that users wrote for version 0.3.0 include this header. New tests use drawn_table.hpp.
#pragma once

#include <testkit/channel.hpp>
#include <testkit/check.hpp>
#include <testkit/mvcc/table.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

namespace testkit::mvcc {

struct DrawnRows {
  enum Fate { untouched, locked, committed, rolled_back, overwritten, blocked };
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

  DrawnRows(Dice& dice, Fate usual) : unit(std::uint64_t{2} << dice.below(40)) {
    start = Timestamp{(unit << (10 + dice.below(14))) - unit};
    const std::string prefix(dice.size(dice.one_in(8) ? 300 : 9), 'k');
    for (std::size_t i = 0, more = dice.size(dice.one_in(4) ? 300 : 4); i <= more; ++i) {
      names.push_back(prefix + "\xff\0k"[i % 3] + std::to_string(i / 3));
      keys.push_back({names[i], dice.one_in(4) ? "" : numbered("x*", 254 + i % 4), usual});
    }
    Key& it = keys[dice.below(keys.size())];
    if (dice.one_in(4)) it.value = numbered("x*", 65'535 + dice.below(3));
    if (!dice.one_in(3)) it.fate = static_cast<Fate>(dice.below(6));
    odd = it;
    past = odd.name + " put " + to_string(at(-3)) + "@" + to_string(at(-2)) + " old;";
    const int depth = static_cast<int>(dice.size(dice.one_in(3) ? 300 : 1));
    for (int i = 0; i < depth; ++i) past += odd.name + " rollback " + to_string(at(5 + i)) + ";";
    step("transaction " + to_string(start) + numbered(" has ", keys.size()) +
         numbered(" keys; one has ", depth) + " later rollbacks, and: " + printable(row(odd)));
    table.add(rows());
  }
  // Maps a small number to a timestamp. at(0) is the transaction's start, and at(2) its commit.
  Timestamp at(int moment) const { return start + unit * static_cast<std::uint64_t>(moment); }
  std::string row(const Key& key) const {
    const std::string write = (key.value.empty() ? " erase " : " put ") + to_string(start);
    if (key.fate == locked) return key.name + " lock" + write + " " + key.value;
    if (key.fate == committed) return key.name + write + "@" + to_string(at(2)) + " " + key.value;
    if (key.fate == rolled_back) return key.name + " rollback " + to_string(start);
    if (key.fate == blocked) return key.name + " lock erase " + to_string(at(-1));
    return key.fate == untouched
               ? ""
               : key.name + " erase " + to_string(at(-1)) + "@" + to_string(at(3));
  }
  std::string rows() const {
    std::string text = past;
    for (const Key& key : keys) text += row(key) + ";";
    return text;
  }
  // Checks that the step moves each key whose fate is in `from` to `to`, and changes nothing else.
  template <class Answer>
  Answer expect(const patina::mvcc::Step<Answer>& done, const std::set<Fate>& from = {},
                Fate to = {}) {
    bool changes = false;
    for (Key& key : keys) {
      if (!from.contains(key.fate)) continue;
      if (key.fate >= overwritten) past += row(key) + ";";
      key.fate = to;
      changes = true;
    }
    REQUIRE(done.batch.changes().empty() == !changes);
    table.write(done.batch);
    if (changes) require_same_rows(table.text(), Table(rows()).text());
    return done.answer;
  }
  // A failure shows only the first row that differs, because there may be hundreds of rows.
  static void require_same_rows(std::string_view actual, std::string_view expected) {
    const auto take_row = [](std::string_view& text) {
      const std::string_view first = text.substr(0, text.find("; "));
      text.remove_prefix(std::min(text.size(), first.size() + 2));
      return first;
    };
    while (!actual.empty() || !expected.empty()) {
      const std::string_view stored_row = take_row(actual), expected_row = take_row(expected);
      if (stored_row != expected_row) REQUIRE(printable(stored_row) == printable(expected_row));
    }
  }
};

}  // namespace testkit::mvcc
