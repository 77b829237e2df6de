// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1b: how copying, moving and assigning a Weak change the counts, and that all memory is freed.
#include <testkit/awkward.hpp>
#include <testkit/catch.hpp>
#include <testkit/heap_growth.hpp>
#include <testkit/rule.hpp>

#include <patina/rc.hpp>

#include <optional>
#include <stdexcept>
#include <string>
#include <utility>

using namespace testkit;
using patina::Rc;
using patina::Weak;

// NOLINTBEGIN(bugprone-use-after-move): these tests are about what a move leaves behind.

// The value that `weak` upgrades to, or 0 if it does not upgrade.
static int value_behind(const Weak<int>& weak) {
  const auto owner = weak.upgrade();
  return owner.has_value() ? **owner : 0;
}

TEST_CASE("1b.29 A copy of a Weak is one more Weak to the value, and a move hands one over",
          "[1b.29]") {
  const auto rc = Rc<int>::make(7);
  auto weak = rc.downgrade();
  step("copy the Weak, and upgrade the copy");
  const Weak<int> copy = weak;
  REQUIRE(weak_count(rc) == 2);
  CHECK(value_behind(copy) == 7);
  step("move the Weak, and upgrade the new one");
  const Weak<int> moved = std::move(weak);
  CHECK(weak_count(rc) == 2);
  CHECK(value_behind(moved) == 7);
  step("upgrade the moved-from Weak, which watches nothing, and a copy of it");
  CHECK(value_behind(weak) == 0);
  CHECK(value_behind(Weak<int>(weak)) == 0);
  CHECK(strong_count(rc) == 1);
}

struct Cabin {
  virtual ~Cabin() = default;
};
struct Trailer {
  virtual ~Trailer() = default;
};
struct Caravan : Cabin, Trailer {};  // the Trailer base is at a nonzero offset in the object

TEST_CASE("1b.30 A Weak that is assigned to watches the new value, and no longer the old one",
          "[1b.30]") {
  const auto one = Rc<int>::make(1);
  const auto two = Rc<int>::make(2);
  auto weak = one.downgrade();
  step("assign a Weak to value 2 over a Weak to value 1");
  weak = two.downgrade();
  CHECK(value_behind(weak) == 2);
  CHECK(weak_count(one) == 0);
  CHECK(weak_count(two) == 1);
  step("assign the Weak to itself");
  const auto& itself = weak;
  weak = itself;
  CHECK(value_behind(weak) == 2);
  CHECK(weak_count(two) == 1);
  step("assign a Weak to nothing");
  weak = Weak<int>();
  CHECK(value_behind(weak) == 0);
  CHECK(weak_count(two) == 0);
  step_about("own.weak-watches", "downgrade an Rc of a second base, and upgrade that Weak");
  const Rc<Trailer> trailer = Rc<Caravan>::make();
  const std::optional<Rc<Trailer>> found = trailer.downgrade().upgrade();
  REQUIRE(found.has_value());
  check(&**found == &*trailer, "the upgrade reaches the same base of the value");
}

TEST_CASE("1b.31 If make_mut copies a shared value, the Weaks stay with the other owners",
          "[1b.31]") {
  auto rc = Rc<int>::make(7);
  const auto reader = rc.clone();
  const auto weak = rc.downgrade();
  step("write through make_mut while there are another owner and a Weak");
  rc.make_mut() = 8;
  CHECK(*rc == 8);
  CHECK(value_behind(weak) == 7);
  CHECK(weak_count(rc) == 0);
  CHECK(weak_count(reader) == 1);
  step("do the same with a value that shows whether it was moved from");
  auto tracked = Rc<Tracked>::make("a", 7);
  const auto tracked_reader = tracked.clone();
  const auto tracked_weak = tracked.downgrade();
  tracked.make_mut().set(8);
  CHECK(tracked_reader->value() == 7);
}

// A value that can be copied `successes` times in a chain (a copy of a copy, and so on); the next
// copy throws. It has no move constructor, so a move copies too.
struct Brittle {
  int successes;
  explicit Brittle(int own_successes = 0) : successes(own_successes) {}
  Brittle(const Brittle& other) : successes(other.successes - 1) {
    if (successes < 0) throw std::runtime_error("the copy failed");
  }
};

static void check_late_failure(int successes, bool is_shared) {
  auto rc = Rc<Brittle>::make(successes);
  const auto weak = rc.downgrade();
  const auto reader = is_shared ? rc.clone() : Rc<Brittle>::make();
  const Brittle* const address = &*rc;
  step(std::string("call make_mut while there is ") +
       (is_shared ? "another owner" : "only a Weak") + ": copy or move number " +
       std::to_string(successes + 1) + " throws, if there is one");
  try {
    rc.make_mut();
  } catch (const std::runtime_error&) {
    REQUIRE(weak.upgrade().has_value());
    CHECK(&*rc == address);
  }
}

// A value whose copy constructor drops another owner of the original.
struct Jealous : Tracked {
  explicit Jealous(std::optional<Rc<Jealous>>* owner) : Tracked("a", 7), rival(owner) {}
  Jealous(const Jealous& other) : Tracked(other), rival(other.rival) { rival->reset(); }
  std::optional<Rc<Jealous>>* rival;
};

TEST_CASE("1b.32 If the copy or the move in make_mut throws, nothing has changed", "[1b.32]") {
  auto rc = Rc<Brittle>::make();
  {
    const auto reader = rc.clone();
    step("call make_mut while there is another owner: the copy throws");
    CHECK_THROWS_AS(rc.make_mut(), std::runtime_error);
    REQUIRE(strong_count(reader) == 2);
    CHECK(&*rc == &*reader);
  }
  const auto weak = rc.downgrade();
  step("call make_mut while there is only a Weak: the move throws");
  CHECK_THROWS_AS(rc.make_mut(), std::runtime_error);
  CHECK(strong_count(rc) == 1);
  CHECK(weak_count(rc) == 1);
  CHECK(weak.upgrade().has_value());
  for (int successes = 1; successes <= 3; ++successes) {
    check_late_failure(successes, true);
    check_late_failure(successes, false);
  }
  std::optional<Rc<Jealous>> rival;
  auto jealous = Rc<Jealous>::make(&rival);
  rival = jealous.clone();
  const int alive_before = lives().alive;
  step_about("own.shared-life", "call make_mut: the copy constructor drops the only other owner");
  CHECK(jealous.make_mut().value() == 7);
  check(lives().alive == alive_before, "own.shared-life",
        "the original has no owner left, so it is destroyed");
}

TEST_CASE("1b.33 try_unwrap moves the value out, even if it could be copied", "[1b.33]") {
  auto rc = Rc<Tracked>::make("a", 7);
  step("unwrap the only owner of a value that has a copy constructor");
  const std::optional<Tracked> value = std::move(rc).try_unwrap();
  REQUIRE(value.has_value());
  CHECK(value->value() == 7);
  CHECK(lives().copies == 0);
  CHECK(lives().alive == 1);
  step(std::string("call make_mut beside a Weak, and then try_unwrap") + kAwkward);
  auto awkward = Rc<Awkward>::make("b", 8);
  const auto weak = awkward.downgrade();
  CHECK(awkward.make_mut().value() == 8);
  CHECK(std::move(awkward).try_unwrap().value().value() == 8);
  CHECK(lives().copies == 0);
}

TEST_CASE("1b.34 No memory stays allocated after the last owner and the last Weak are gone",
          "[1b.34]") {
  step("drop an owner that never had a Weak");
  CHECK(bytes_leaked_by([] { const auto rc = Rc<int>::make(7); }) == 0);
  step("drop the owner first, try to upgrade its Weak, and drop the Weak");
  const auto outlive = [] {
    const auto weak = Rc<int>::make(7).downgrade();
    value_behind(weak);
  };
  CHECK(bytes_leaked_by(outlive) == 0);
  Weak<int> kept;
  step("assign over the last Weak of a dead value");
  CHECK(bytes_leaked_by([&] { kept = Rc<int>::make(7).downgrade(); }) == 0);
  step("take the value out with try_unwrap");
  CHECK(bytes_leaked_by([] { static_cast<void>(Rc<int>::make(7).try_unwrap()); }) == 0);
  step("call make_mut while there is a Weak");
  auto rc = Rc<int>::make(7);
  const auto write = [&] {
    kept = rc.downgrade();
    rc.make_mut() = 8;
  };
  CHECK(bytes_leaked_by(write) == 0);
  step("make an Rc of a type whose constructor throws");
  const auto fail = [] { CHECK_THROWS_AS(Rc<Brittle>::make(Brittle()), std::runtime_error); };
  CHECK(bytes_leaked_by(fail) == 0);
}

// NOLINTEND(bugprone-use-after-move)
