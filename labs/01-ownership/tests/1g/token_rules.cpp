// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1g: only one token of a brand exists at a time, and every function of a cell requires the token.
#include <testkit/awkward.hpp>
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>
#include <testkit/entry_race.hpp>
#include <testkit/rule.hpp>
#include <testkit/work.hpp>

#include <patina/token.hpp>

#include <functional>
#include <source_location>
#include <string>
#include <thread>
#include <type_traits>
#include <utility>

using namespace testkit;
using patina::GhostCell;
using patina::Token;
using patina::with_token;

// All objects of this type have the same brand.
struct Visit {
  std::function<void()> inside = [] {};
  void operator()(auto&) const { inside(); }
};

TEST_CASE("1g.07 A second token of a brand asserts in any thread, and blames its caller's line",
          "[1g.07]") {
  const auto second = [] { with_token(Visit{}); };
  const std::string line_of_second = this_line(-1);
  step("ask for a second token while the first exists");
  CHECK(blame_of([&] { with_token(Visit{second}); }) == line_of_second);
  step("pass the first function as a const lvalue, and the second as an rvalue: one brand");
  const Visit named{second};
  REQUIRE(blame_of([&] { with_token(named); }) == line_of_second);
  step("ask for it from another thread");
  const Visit in_thread{[&] { std::thread(second).join(); }};
  CHECK(blame_of([&] { with_token(in_thread); }) == line_of_second);
  step("ask for it after a token of another brand has come and gone");
  const Visit after_another{[&] {
    with_token([](auto&) {});
    second();
  }};
  CHECK(blame_of([&] { with_token(after_another); }) == line_of_second);
  step("ask for it while a token of another brand exists too");
  const Visit inside_another{[&] { with_token([&](auto&) { second(); }); }};
  CHECK(blame_of([&] { with_token(inside_another); }) == line_of_second);
  step("leave with_token by an exception that is no std::exception: the brand is free again");
  struct Failure {};
  CHECK_THROWS_AS(with_token(Visit{[] { throw Failure(); }}), Failure);
  second();
  step("use the free brand in another thread, while this thread has a token of another brand");
  with_token([&](auto&) { std::thread(second).join(); });
  step("after these uses, ask again for a second token while the first exists");
  CHECK(blame_of([&] { with_token(Visit{second}); }) == line_of_second);
  step("let a second thread overtake the first at each point of its way in: one of them asserts");
  const WayIn enter = [](const auto& inside) { with_token([&](auto&) { inside(); }); };
  CHECK(ending_of_entry_race(enter) == kAssertion);
}

struct CountedVisit {
  int calls = 0;
  int operator()(auto&) { return ++calls; }
};

// Says how the brand of the token that it gets differs from its own type.
struct NamesItsBrand {
  template <class Brand>
  std::string operator()(Token<Brand>&) const {
    if (std::is_same_v<Brand, NamesItsBrand>) return "the function's type";
    if (std::is_reference_v<Brand>) return "a reference to the function's type";
    return std::is_const_v<Brand> ? "the function's type with const" : "another type";
  }
};

TEST_CASE("1g.08 with_token calls the function itself, once, and returns its result", "[1g.08]") {
  CountedVisit visit;
  step("call with_token with a function object that counts its calls");
  CHECK(with_token(visit) == 1);
  CHECK(visit.calls == 1);
  step("return a new object from the function: it is not copied");
  Tracked kept = with_token([](auto&) { return Tracked("kept", 7); });
  CHECK(lives().copies == 0);
  step("return a reference from the function: the result is a copy, and the original stays");
  CHECK(with_token([&](auto&) -> Tracked& { return kept; }).value() == 7);
  CHECK(kept.value() == 7);
  step("pass a function as an lvalue, as a const lvalue and as an rvalue: its type is the brand");
  NamesItsBrand names;
  CHECK(with_token(names) == "the function's type");
  CHECK(with_token(std::as_const(names)) == "the function's type");
  CHECK(with_token(NamesItsBrand()) == "the function's type");
}

template <class Value>
static void check_values_move(const std::string& kind) {
  with_token([&](auto& token) {
    GhostCell left(Value("left", 1), token);
    const GhostCell right(Value("right", 2), token);
    step_about("own.token-opens", "swap two cells" + kind);
    left.swap(right, token);
    CHECK(left.borrow(token).value() == 2);
    CHECK(right.borrow(token).value() == 1);
    step_about("own.self-move", "swap a cell with itself" + kind);
    left.swap(left, token);
    CHECK(left.borrow(token).value() == 2);
    step("count the copies that both swaps made" + kind);
    REQUIRE(lives().copies == 0);
    step("replace the value" + kind);
    CHECK(left.replace(Value("new", 3), token).value() == 2);
    REQUIRE(lives().copies == 0);
    step("give the value up with into_inner" + kind);
    const Value inner = std::move(left).into_inner();
    CHECK(inner.value() == 3);
    CHECK(lives().copies == 0);
  });
}

// A type whose operator& does not return its address, like the smart pointers of Microsoft's COM.
struct Opaque {
  int number = 0;
  Opaque* operator&() const { return nullptr; }
};

TEST_CASE("1g.09 swap, replace and into_inner move the values of cells, and never copy them",
          "[1g.09]") {
  check_values_move<Tracked>("");
  check_values_move<Awkward>(kAwkward);
  with_token([](auto& token) {
    step_about("own.self-move", "put a long string into a cell, and swap the cell with itself");
    const std::string text(40, 'x');
    const GhostCell cell(text, token);
    cell.swap(cell, token);
    CHECK(cell.borrow(token) == text);
    step_about("own.token-opens", "swap two cells whose values overload operator&");
    const GhostCell left(Opaque{1}, token);
    const GhostCell right(Opaque{2}, token);
    left.swap(right, token);
    CHECK(left.borrow(token).number == 2);
  });
}

struct Red;
struct Blue;
using RedCell = GhostCell<int, Red>;
using BlueCell = GhostCell<int, Blue>;

template <class Other, class Key>
constexpr bool kSwapCompiles =
    requires(const RedCell& cell, const Other& other, Key& key) { cell.swap(other, key); };
template <class Key>
constexpr bool kReplaceCompiles = requires(const RedCell& cell, Key& key) { cell.replace(8, key); };
template <class Cell>
constexpr bool kBorrowCompiles = requires(Token<Red>& key) { std::declval<Cell>().borrow(key); };
template <class Cell>
constexpr bool kBorrowMutCompiles =
    requires(Token<Red>& key) { std::declval<Cell>().borrow_mut(key); };

TEST_CASE("1g.10 swap and replace need the non-const token of the brand, and no temporary lends",
          "[1g.10]") {
  step("ask whether swap compiles with the right token, a const one, and one of another brand");
  CHECK(kSwapCompiles<RedCell, Token<Red>>);
  CHECK_FALSE(kSwapCompiles<RedCell, const Token<Red>>);
  CHECK_FALSE(kSwapCompiles<RedCell, Token<Blue>>);
  step("ask whether swap compiles with a cell of another brand");
  CHECK_FALSE(kSwapCompiles<BlueCell, Token<Red>>);
  step("ask whether replace compiles with the right token, and with one of another brand");
  CHECK(kReplaceCompiles<Token<Red>>);
  CHECK_FALSE(kReplaceCompiles<Token<Blue>>);
  step_about("own.guard-outlived", "ask whether a const temporary cell lends its value");
  CHECK_FALSE(kBorrowCompiles<const RedCell>);
  CHECK_FALSE(kBorrowMutCompiles<const RedCell>);
}

TEST_CASE("1g.11 Only with_token makes a token, and no token or cell can be assigned or moved",
          "[1g.11]") {
  step_about("own.one-token", "ask whether anybody can make a token, or assign one");
  CHECK_FALSE(std::is_constructible_v<Token<Red>, std::source_location>);
  CHECK_FALSE(std::is_copy_assignable_v<Token<Red>>);
  CHECK_FALSE(std::is_move_assignable_v<Token<Red>>);
  step("ask whether a cell can be moved or assigned, which would change a value without the token");
  CHECK_FALSE(std::is_move_constructible_v<RedCell>);
  CHECK_FALSE(std::is_copy_assignable_v<RedCell>);
  CHECK_FALSE(std::is_move_assignable_v<RedCell>);
}
