// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4c: requests with thousands of keys.
#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/prewrite.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/drawn_rows.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace patina::mvcc;
using testkit::mvcc::DrawnRows;

TEST_CASE("4c.34 A large request handles all keys, and takes no more work for each", "[4c.34]") {
  check_work([](Meter& meter) {
    Prewrite first{Timestamp{10}, std::string(300, 'p'), {}, 1000, false};
    Commit second{Timestamp{10}, Timestamp{20}, {}};
    for (int i = 0; i < meter.size(); ++i)
      first.mutations.push_back({LockKind::put, second.keys.emplace_back(numbered("k", i)), "x"});
    Prewrite rival = first;
    rival.start = Timestamp{30};
    rival.is_whole = true;
    testkit::mvcc::Table table;
    const auto expect = [&](const char* what, std::size_t rows_per_key, const auto& rule) {
      const auto view = table.view();
      decltype(rule(*view)) result;
      meter.all(what, [&] { result = rule(*view); });
      step(what);
      REQUIRE(result.batch.changes().size() >= rows_per_key * second.keys.size());
      return table.apply(result);
    };
    expect("prewrite", 1, [&](auto& view) { return prewrite(view, first, {}); });
    expect("prewrite again", 0, [&](auto& view) { return prewrite(view, first, {}); });
    const auto at_once = [&](auto& view) { return prewrite(view, rival, {}); };
    const auto blockers = expect("meet the locks", 0, at_once).blockers;
    check(std::ranges::equal(blockers, second.keys, {}, &Blocker::key), "it names all, in order");
    check(blockers.at(0).lock.primary == first.primary, "a lock has the whole primary key");
    expect("commit", 2, [&](auto& view) { return commit(view, second); });
    expect("commit again", 0, [&](auto& view) { return commit(view, second); });
    REQUIRE(expect("commit in one phase", 1, at_once).committed.has_value());
  });
}

TEST_CASE("4c.35 Both phases are right with any keys, histories and timestamps", "[4c.35]") {
  using enum DrawnRows::Fate;
  Dice dice(seed());
  for (int round = 0; round < 150; ++round) {
    DrawnRows it(dice, dice.one_in(2) ? untouched : locked);
    const auto fate = it.odd.fate;
    const bool may_lock = fate == untouched || fate == locked;
    Prewrite first{it.start, "a", {}, dice.next(), false};
    for (const auto& key : it.keys)
      first.mutations.push_back({key.value.empty() ? LockKind::erase : LockKind::put, key.name,
                                 testkit::mvcc::long_text(key.value)});
    Prewrite::Answer expected;
    if (fate == committed) expected.committed = it.at(2);
    if (fate == rolled_back) expected.conflict = {it.odd.name, it.start, it.start};
    if (fate == overwritten) expected.conflict = {it.odd.name, it.at(-1), it.at(3)};
    if (fate == blocked)
      expected.blockers = {{it.odd.name, *lock_on(*it.table.view(), it.odd.name)}};
    step("prewrite all keys, with and without is_whole");
    const auto locking = prewrite(*it.table.view(), first, it.at(1));
    first.is_whole = true;
    const bool is_new =
        std::ranges::count(it.keys, untouched, &DrawnRows::Key::fate) == std::ssize(it.keys);
    REQUIRE(prewrite(*it.table.view(), first, it.at(1)).answer.committed ==
            (is_new ? computed_after(it.at(1)) : expected.committed));
    REQUIRE((may_lock ? it.expect(locking, {untouched}, locked) : it.expect(locking)) == expected);
    if (may_lock) {
      Lock lock = lock_on(*it.table.view(), it.odd.name).value();
      REQUIRE(lock.ttl_ms == (fate == locked ? 1000 : first.ttl_ms));
      REQUIRE(lock.min_commit == std::clamp(lock.min_commit, it.start + 1, it.start + 2));
      lock.min_commit = it.at(2);
      it.table.add_lock(it.odd.name, lock);
      step_about("mvcc.min-commit", "commit before that key's min_commit");
      REQUIRE(it.expect(commit(*it.table.view(), {it.start, it.at(1), it.names})).min_commit ==
              it.at(2));
    }
    step_about("mvcc.commit", "commit at " + to_string(it.at(2)));
    const bool is_whole = std::ranges::all_of(
        it.keys, [](auto& key) { return key.fate == locked || key.fate == committed; });
    const auto done = commit(*it.table.view(), {it.start, it.at(2), it.names});
    REQUIRE((is_whole ? it.expect(done, {locked}, committed) : it.expect(done)).outcome ==
            (is_whole ? Commit::Outcome::committed : Commit::Outcome::rolled_back));
  }
}
