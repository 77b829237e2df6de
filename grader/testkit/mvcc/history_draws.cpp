// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Makes the random choices of a DrawnHistory. Each choice always uses exactly one random number (a
// roll), and the roll 0 gives the simplest case. So the shrinker can remove one row by setting its
// roll to 0, and the other choices stay the same.
//
// Timestamps are slots on a scale, on which the transaction under test starts at 0:
//   -12 to -6   earlier transactions; the safepoint is at -7
//   -5 to -1    the starts of older transactions that overlap with it
//   1 to 3      other transactions' records from before it locked the key
//   4 to 6      the min_commit of its locks, and its commit
//   9 to 16     other transactions' later records, and their locks
#include <testkit/mvcc/drawn_history.hpp>

#include <testkit/check.hpp>

#include <algorithm>
#include <array>

namespace testkit::mvcc {
namespace {

using patina::mvcc::Timestamp;

enum class Progress { unsent, under_way, committed, rolled_back };
enum class OwnRow { nothing, lock, raised_lock, async_lock, pessimistic_lock, commit, rollback };

class HistoryDraws {
 public:
  HistoryDraws(DrawnHistory& rows, Dice& dice) : rows_(rows), dice_(dice) {}

  void draw() {
    static constexpr std::array<std::uint64_t, 4> ttls_ms = {1000, 0, 1ULL << 32, UINT64_MAX};
    unit_ = std::uint64_t{2} << dice_.below(40);
    rows_.start = Timestamp{(unit_ << (4 + dice_.below(20))) - unit_};
    rows_.commit = at(6) + dice_.below(2);
    rows_.ttl_ms = ttls_ms[dice_.below(ttls_ms.size())];
    rows_.primary = dice_.below(3);
    if (dice_.one_in(4)) rows_.safepoint = at(-7);
    progress_ = static_cast<Progress>(dice_.below(4));
    for (const std::string& name : draw_names()) rows_.keys.emplace_back().name = name;
    for (std::size_t index = 0; index < rows_.keys.size(); ++index) draw_key(index);
  }

 private:
  Timestamp at(int slot) const { return rows_.start + unit_ * static_cast<std::uint64_t>(slot); }

  // Returns a number from 1 to `variants` with a probability of about 1/odds, and otherwise 0.
  std::size_t sometimes(std::size_t odds, std::size_t variants) {
    const std::size_t roll = dice_.below(odds * variants);
    return roll <= variants ? roll : 0;
  }

  std::array<std::string, 3> draw_names() {
    const std::string zero(1, '\0');
    const std::size_t roll = dice_.below(4);
    if (roll == 1) return {"k", "k" + zero, "k\xff"};
    if (roll == 2) return {"abcdefg", "abcdefgh", "abcdefgh" + zero};
    if (roll == 3) return {"", zero, "a"};
    return {"a", "b", "c"};
  }

  // Returns the value that one transaction writes to a key: `letter`, repeated. Each transaction
  // has its own letter. Unless style_ is 0, the letter also decides the value's length.
  std::string value(char letter) const {
    static constexpr std::array<std::size_t, 4> sizes = {1, 256, 0, 255};
    const std::size_t place = style_ == 0 ? 0 : style_ + static_cast<std::size_t>(letter);
    std::string text(sizes[place % sizes.size()], letter);
    return text;
  }

  void draw_key(std::size_t index) {
    KeyHistory& key = rows_.keys[index];
    style_ = dice_.below(5);
    if (!dice_.one_in(4)) key.written = value('x');
    draw_past(key);
    draw_overlap(key);
    draw_own(key, index == rows_.primary);
    const std::size_t later = sometimes(5, 2);
    const std::size_t locker = sometimes(3, 16);
    if (key.lock) return;
    if (later == 1) key.add_commit(at(10), at(11), value('l'));
    if (later == 2) key.add_commit(at(10), at(11), std::nullopt);
    if (locker > 0) add_other_lock(key, static_cast<int>(index), locker - 1);
  }

  void draw_past(KeyHistory& key) {
    const std::size_t bits = dice_.below(16);
    if ((bits & 1) != 0) key.add_commit(at(-12), at(-11), value('o'));
    if ((bits & 2) != 0) key.add_commit(at(-10), at(-10) + 1, std::nullopt);
    if ((bits & 4) != 0) key.roll_back(at(-8));
    if (rows_.safepoint != Timestamp()) collect(key);
    if ((bits & 8) != 0) key.add_commit(at(-6), rows_.start - 1, value('p'));
  }

  // Imitates garbage collection: of the records before the safepoint, it keeps only the put that a
  // read at the safepoint sees.
  void collect(KeyHistory& key) const {
    const KeyHistory::Value kept = key.value_at(rows_.safepoint);
    key.records.clear();
    key.long_values.clear();
    if (kept) key.add_commit(at(-12), at(-11), kept);
  }

  // Draws records that other transactions wrote after the transaction under test had started. A
  // pessimistic transaction may still lock a key after such a commit.
  void draw_overlap(KeyHistory& key) {
    const std::size_t newer = sometimes(4, 3);
    if (newer == 1) key.add_commit(at(1), at(2), value('n'));
    if (newer == 2) key.add_commit(at(-5), rows_.start + 1, value('n'));
    if (newer == 3) key.add_commit(at(1), at(2), std::nullopt);
    const std::size_t rollbacks = sometimes(3, 3);
    if ((rollbacks & 1) != 0) key.roll_back(at(3));
    if ((rollbacks & 2) != 0) key.roll_back(at(9));
  }

  OwnRow draw_own_kind(bool is_primary) {
    using enum OwnRow;
    static constexpr OwnRow by_progress[4][6] = {
        {nothing, nothing, nothing, nothing, nothing, nothing},
        {nothing, lock, raised_lock, async_lock, pessimistic_lock, lock},
        {commit, lock, raised_lock, async_lock, lock, commit},
        {nothing, rollback, lock, async_lock, pessimistic_lock, rollback}};
    const OwnRow own = by_progress[static_cast<int>(progress_)][dice_.below(6)];
    return progress_ == Progress::committed && is_primary ? commit : own;
  }

  void draw_own(KeyHistory& key, bool is_primary) {
    const OwnRow own = draw_own_kind(is_primary);
    if (own == OwnRow::nothing) return;
    if (own == OwnRow::commit) return key.add_commit(rows_.start, rows_.commit, key.written);
    if (own == OwnRow::rollback) return key.roll_back(rows_.start);
    if (own == OwnRow::pessimistic_lock)
      return add_pessimistic_lock(key, rows_.start, rows_.ttl_ms);
    Timestamp min_commit = rows_.start + 1;
    if (own == OwnRow::async_lock || is_changed_since(key, rows_.start)) min_commit = at(4) + 1;
    if (own == OwnRow::raised_lock) min_commit = is_primary ? at(5) + 1 : rows_.commit;
    const std::string& primary = rows_.keys[rows_.primary].name;
    key.add_lock({{}, primary, rows_.start, rows_.ttl_ms, min_commit, {}}, key.written);
    key.is_async = own == OwnRow::async_lock;
  }

  // Adds a lock of another transaction. The locks whose primary key is "p" are shared between two
  // transactions, an older and a younger one. Every other lock has a transaction of its own.
  void add_other_lock(KeyHistory& key, int index, std::size_t variant) const {
    const bool is_older = (variant & 1) != 0;
    const bool is_pessimistic = variant >= 12;
    const bool is_primary = is_pessimistic || (variant & 2) != 0;
    const int offset = is_primary ? 1 + index : 0;
    const Timestamp start = at(is_older ? -1 - offset : 12 + offset);
    if (is_pessimistic) return add_pessimistic_lock(key, start, 500);
    key.is_async = variant >= 8;
    const bool is_raised = key.is_async || is_changed_since(key, start);
    const Timestamp min_commit = (is_raised ? at(16) : start) + 1;
    const bool is_erase = (variant & 4) != 0;
    key.add_lock({{}, is_primary ? key.name : "p", start, 500, min_commit, {}},
                 is_erase ? KeyHistory::Value() : value('t'));
  }

  static void add_pessimistic_lock(KeyHistory& key, Timestamp start, std::uint64_t ttl_ms) {
    key.add_lock({{}, key.name, start, ttl_ms, patina::mvcc::newest, {}}, std::nullopt);
  }

  static bool is_changed_since(const KeyHistory& key, Timestamp start) {
    const KeyHistory::Entry* const version = key.version_at(patina::mvcc::newest);
    return version != nullptr && version->at > start;
  }

  DrawnHistory& rows_;
  Dice& dice_;
  std::uint64_t unit_ = 2;
  Progress progress_ = Progress::unsent;
  std::size_t style_ = 0;  // picks the sizes of the current key's values; see value()
};

}  // namespace

void draw_history(DrawnHistory& rows, Dice& dice) {
  HistoryDraws(rows, dice).draw();
  step("transaction " + DrawnHistory::show_time(rows.start) + " has the primary key " +
       rows.show({rows.primary}));
  if (rows.safepoint != Timestamp())
    step("the history before " + DrawnHistory::show_time(rows.safepoint) + " is collected");
}

void DrawnHistory::remove_obstacles() {
  for (KeyHistory& key : keys) {
    if (key.is_locked_by(start)) continue;
    if (key.lock) key.long_values.erase(key.lock->start);
    key.lock.reset();
    key.is_async = false;
    std::erase_if(key.records, [&](const KeyHistory::Entry& entry) {
      const bool is_obstacle = entry.at > start && entry.record.start != start &&
                               entry.record.kind != patina::mvcc::RecordKind::rollback;
      if (is_obstacle) key.long_values.erase(entry.record.start);
      return is_obstacle;
    });
  }
}

DrawnHistory::Named DrawnHistory::draw_named(Dice& dice) {
  const std::size_t roll = dice.below(18);
  Named named = {0, 1, 2};
  for (std::size_t left = roll % 6; left > 0; --left)
    std::next_permutation(named.begin(), named.end());
  named.resize(1 + roll / 6);
  return named;
}

Timestamp DrawnHistory::draw_moment(Dice& dice) const {
  std::vector<Timestamp> moments = {start, commit};
  for (const KeyHistory& key : keys) {
    for (const KeyHistory::Entry& entry : key.records) moments.push_back(entry.at);
    if (key.lock) moments.push_back(key.lock->start);
    if (key.lock && !is_held(*key.lock)) moments.push_back(key.lock->min_commit);
  }
  moments.push_back(*std::max_element(moments.begin(), moments.end()) + 100);
  std::sort(moments.rbegin(), moments.rend());
  const std::size_t roll = dice.below(2 * moments.size());
  return std::max(safepoint, moments[roll / 2] - roll % 2);
}

}  // namespace testkit::mvcc
