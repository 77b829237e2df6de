// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Ways in which learners' tests used the fixtures of each release. Comparing names and types cannot
// show that these uses still work, so test_released.py compiles this file. It is never run.
#include <testkit/catch.hpp>
#include <testkit/mvcc/drawn_rows.hpp>
#include <testkit/mvcc/hold_world.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/script.hpp>
#include <testkit/sharing_model.hpp>

#include <patina/rc.hpp>

using patina::storage::Family;

void written_for_0_3(testkit::Dice& dice) {
  SharingModel<patina::Rc, patina::Weak>::check_all("own.memory-freed", "own.cost");
  testkit::mvcc::DrawnRows rows(dice, testkit::mvcc::DrawnRows::locked);
  CHECK(rows.expect(patina::mvcc::Step<int>{}) == 0);
}

static bool has_no_lock(const patina::storage::MemoryEngine& engine) {
  return !engine.view()->get(Family::lock, "a").has_value();
}

void written_for_0_4() {
  CHECK(has_no_lock(testkit::MvccWorld().engine));
  CHECK(has_no_lock(testkit::mvcc::HoldWorld().engine));
  CHECK(has_no_lock(testkit::mvcc::ScriptStore().engine));
}

void written_for_0_5() {
  testkit::MvccWorld world;
  const testkit::NotedEngine& engine = world.engine;
  CHECK(!engine.peek()->get(Family::lock, "a").has_value());
}
