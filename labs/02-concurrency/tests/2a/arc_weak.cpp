// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2a: an ArcWeak in one thread, and what may go to another one.
#include <testkit/catch.hpp>
#include <testkit/reentrant.hpp>
#include <testkit/rule.hpp>

#include <patina/arc.hpp>
#include <patina/base/forward.hpp>

#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

using namespace testkit;
using patina::Arc;
using patina::ArcWeak;
using patina::Send;
using patina::Sync;

TEST_CASE("2a.08 An ArcWeak upgrades while the value lives, but does not keep it alive",
          "[2a.08]") {
  std::optional<Arc<Tracked>> owner = Arc<Tracked>::make("a", 7);
  auto weak = owner->downgrade();
  {
    step("upgrade while there is an owner");
    const auto second = weak.upgrade();
    REQUIRE(second.has_value());
    CHECK(ptr_eq(*second, *owner));
    CHECK(strong_count(*owner) == 2);
  }
  step("drop the last owner while the ArcWeak is still there");
  owner.reset();
  CHECK(lives().alive == 0);
  CHECK_FALSE(weak.upgrade().has_value());
  step("copy it and move it");
  const auto copy = weak;
  const auto moved = std::move(weak);
  CHECK_FALSE(copy.upgrade().has_value());
  CHECK_FALSE(moved.upgrade().has_value());
  step("upgrade the moved-from Weak, and a Weak that never had a value");
  CHECK_FALSE(weak.upgrade().has_value());
  CHECK_FALSE(ArcWeak<Tracked>().upgrade().has_value());
}

TEST_CASE("2a.09 While a value is being destroyed, an ArcWeak to it gives no owner", "[2a.09]") {
  bool came_back = true;
  Callbacks callbacks;
  ArcWeak<Reentrant> weak;
  // "One more owner of the value, or nothing if it has no owner any more."
  callbacks.on_drop = [&] { came_back = std::exchange(weak, {}).upgrade().has_value(); };
  {
    const auto arc = Arc<Reentrant>::make("a", 0, callbacks);
    weak = arc.downgrade();
    step(
        "drop the only owner: the value's destructor tries to upgrade its ArcWeak, and then drops "
        "it");
  }
  CHECK_FALSE(came_back);
  CHECK(lives().destroyed == 1);
}

TEST_CASE("2a.10 An Arc or ArcWeak is Send and Sync where T is both", "[2a.10]") {
  step("ask whether an Arc and an ArcWeak are Send and Sync, for several types of value");
  using Cell = patina::Cell<int>;  // Send, but not Sync
  const auto arc = Arc<std::string>::make("shared");
  CHECK(arc->size() == 6);
  CHECK(Send<Arc<std::string>>);
  CHECK(Sync<Arc<std::string>>);
  CHECK(Send<ArcWeak<std::string>>);
  CHECK(Sync<ArcWeak<std::string>>);
  CHECK(Send<Arc<Arc<int>>>);
  CHECK(Send<Cell>);
  CHECK_FALSE(Send<Arc<Cell>>);
  CHECK_FALSE(Sync<Arc<Cell>>);
  CHECK_FALSE(Send<ArcWeak<Cell>>);
  CHECK_FALSE(Sync<ArcWeak<Cell>>);
  CHECK_FALSE(Send<Arc<std::string_view>>);
  CHECK_FALSE(Send<Arc<patina::Rc<int, std::uint32_t>>>);
  CHECK_FALSE(Sync<ArcWeak<patina::Rc<int, std::uint32_t>>>);
}

using SmallArc = Arc<int, std::uint8_t>;  // counts in 8 bits

// Keeps `count` results of `one_more` alive together, and returns how many there are.
template <class F>
static std::size_t hold(int count, F one_more) {
  std::vector<decltype(one_more())> held;
  for (int i = 0; i < count; ++i) held.push_back(one_more());
  return held.size();
}

TEST_CASE("2a.22 Each count may use half of its range, and asserts beyond that", "[2a.22]") {
  const auto arc = SmallArc::make(7);
  const auto weak = arc.downgrade();
  step("clone while there are up to 127 owners, with counts of 8 bits");
  CHECK(hold(127, [&] { return arc.clone(); }) == 127);
  step("hold 140 clones");
  CHECK(death_of([&] { hold(140, [&] { return arc.clone(); }); }).asserted());
  step("hold 140 owners from upgrade");
  CHECK(death_of([&] { hold(140, [&] { return weak.upgrade(); }); }).asserted());
  step("hold 140 copies of an ArcWeak");
  CHECK(death_of([&] { hold(140, [&] { return weak; }); }).asserted());
  step("hold 140 ArcWeaks from downgrade");
  CHECK(death_of([&] { hold(140, [&] { return arc.downgrade(); }); }).asserted());
  step("upgrade while there are up to 127 owners, and hold 126 ArcWeaks: all of these fit");
  CHECK(hold(127, [&] { return weak.upgrade(); }) == 127);
  CHECK(hold(125, [&] { return arc.downgrade(); }) == 125);
  CHECK(hold(125, [&] { return weak; }) == 125);
}

TEST_CASE("2a.23 An Arc that was moved from by an assignment asserts on every use", "[2a.23]") {
  auto old = Arc<int>::make(7);
  auto heir = Arc<int>::make(8);
  heir = std::move(old);
  step("clone the moved-from Arc, and move from it again");
  CHECK(death_of([&] { static_cast<void>(old.clone()); }).asserted());
  CHECK(death_of([&] { heir = std::move(old); }).asserted());
  step("downgrade it");
  CHECK(death_of([&] { static_cast<void>(old.downgrade()); }).asserted());
  step("ask it for write access, and for its value");
  CHECK(death_of([&] { static_cast<void>(old.get_mut()); }).asserted());
  CHECK(death_of([&] { old.make_mut() = 9; }).asserted());
  CHECK(death_of([&] { static_cast<void>(std::move(old).try_unwrap()); }).asserted());
  step("ask it for its count");
  CHECK(death_of([&] { static_cast<void>(strong_count(old)); }).asserted());
}

struct Brittle {  // has no move constructor, so a move copies too
  int pages = 3;
  Brittle() = default;
  Brittle(const Brittle&) { throw std::runtime_error("the copy failed"); }
};

// A value whose copy constructor drops another owner of the original.
struct Jealous : Tracked {
  explicit Jealous(std::optional<Arc<Jealous>>* owner) : Tracked("a", 7), rival(owner) {}
  Jealous(const Jealous& other) : Tracked(other), rival(other.rival) { rival->reset(); }
  std::optional<Arc<Jealous>>* rival;
};

TEST_CASE("2a.24 If make_mut throws, the Arc owns what it owned, and its ArcWeaks upgrade",
          "[2a.24]") {
  auto arc = Arc<Brittle>::make();
  const auto weak = arc.downgrade();
  step("make_mut as the only owner, beside an ArcWeak: the move throws");
  CHECK_THROWS_AS(arc.make_mut(), std::runtime_error);
  REQUIRE(strong_count(arc) == 1);
  const auto second = weak.upgrade();
  REQUIRE(second.has_value());
  step("make_mut beside a second owner: the copy throws");
  CHECK_THROWS_AS(arc.make_mut(), std::runtime_error);
  CHECK(strong_count(arc) == 2);
  CHECK(ptr_eq(arc, *second));
  std::optional<Arc<Jealous>> rival;
  auto jealous = Arc<Jealous>::make(&rival);
  rival = jealous.clone();
  const int alive_before = lives().alive;
  step_about("arc.shared-life", "call make_mut: the copy constructor drops the only other owner");
  CHECK(jealous.make_mut().value() == 7);
  check(lives().alive == alive_before, "arc.shared-life",
        "the original has no owner left, so it is destroyed");
}

TEST_CASE("2a.25 make copies an lvalue, moves an rvalue, and constructs with parentheses",
          "[2a.25]") {
  Tracked original("original", 7);
  step("make an Arc from a variable");
  CHECK(Arc<Tracked>::make(original)->value() == 7);
  CHECK(original.value() == 7);
  step("make one from an rvalue");
  CHECK(Arc<Tracked>::make(std::move(original))->value() == 7);
  CHECK(lives().copies == 1);
  step("make a vector of three sevens");
  CHECK(*Arc<std::vector<int>>::make(3, 7) == std::vector<int>{7, 7, 7});
}

TEST_CASE("2a.26 A copy of an ArcWeak counts as one more, and an assignment gives up the old one",
          "[2a.26]") {
  const auto one = Arc<int>::make(1);
  const auto two = Arc<int>::make(2);
  const auto weak = one.downgrade();
  step("copy an ArcWeak, and move the copy");
  auto copy = weak;
  auto moved = std::move(copy);
  REQUIRE(weak_count(one) == 2);
  CHECK(moved.upgrade().has_value());
  step("assign an ArcWeak of another value to it");
  moved = two.downgrade();
  CHECK(weak_count(one) == 1);
  CHECK(weak_count(two) == 1);
  step("copy an ArcWeak to nothing over it");
  const ArcWeak<int> nothing;
  moved = nothing;
  CHECK(weak_count(two) == 0);
  CHECK_FALSE(moved.upgrade().has_value());
}
