// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 1g: calls each function of a cell with each kind of argument in place of the token.
#include <testkit/catch.hpp>
#include <testkit/rule.hpp>
// This include makes the grader put this file into the same test program as token_rules.cpp. Files
// that include work.hpp are built separately from those that do not.
#include <testkit/work.hpp>

#include <patina/token.hpp>

#include <source_location>
#include <string>
#include <type_traits>
#include <utility>

namespace {

struct Own;
struct Foreign;
using OwnToken = patina::Token<Own>;
using ForeignToken = patina::Token<Foreign>;
using OwnCell = patina::GhostCell<int, Own>;
using ForeignCell = patina::GhostCell<int, Foreign>;
struct Lookalike {
  using brand = Own;
};

enum class Right { none, read, write };

// Logs a step only for a call with a wrong result, so that the report stays short.
void expect_call(const char* call, const char* key, bool compiles, bool is_allowed,
                 const char* rule = "own.token-asked-for") {
  if (compiles != is_allowed)
    testkit::step_about(rule,
                        std::string("ask whether ") + call + " compiles, where key is " + key);
  REQUIRE(compiles == is_allowed);
}

// The contract: "Without the token nobody can reach the value of a cell, and with a `const Token&`
// nobody can change it." borrow and borrow_mut "do not work on a temporary cell, const or not".
template <class Cell, class Key>
void check_calls(const char* key, Right right) {
  using std::declval;
  expect_call(
      "cell.borrow(key)", key, requires { declval<Cell&>().borrow(declval<Key>()); },
      right != Right::none);
  expect_call(
      "cell.borrow_mut(key)", key, requires { declval<Cell&>().borrow_mut(declval<Key>()); },
      right == Right::write);
  expect_call(
      "cell.replace(8, key)", key, requires { declval<Cell&>().replace(8, declval<Key>()); },
      right == Right::write);
  expect_call(
      "cell.swap(other, key)", key,
      requires { declval<Cell&>().swap(declval<Cell&>(), declval<Key>()); }, right == Right::write);
  expect_call(
      "cell.swap(cell_of_another_brand, key)", key,
      requires { declval<Cell&>().swap(declval<ForeignCell&>(), declval<Key>()); }, false);
  expect_call(
      "std::move(cell).borrow(key)", key, requires { declval<Cell>().borrow(declval<Key>()); },
      false, "own.guard-outlived");
  expect_call(
      "std::move(cell).borrow_mut(key)", key,
      requires { declval<Cell>().borrow_mut(declval<Key>()); }, false, "own.guard-outlived");
}

// The contract: "only with_token makes tokens", and "a token can't be copied, moved or assigned
// to".
template <class Key>
void check_key(const char* key, Right right) {
  check_calls<const OwnCell, Key>(key, right);
  check_calls<OwnCell, Key>(key, right);
  expect_call("Token(key)", key, std::is_constructible_v<OwnToken, Key>, false, "own.one-token");
  expect_call("token = key", key, std::is_assignable_v<OwnToken&, Key>, false, "own.one-token");
}

template <class Cell>
constexpr bool kGivesUp = requires { std::declval<Cell>().into_inner(); };
template <class Cell>
constexpr bool kOpensWithoutToken =
    requires(Cell& cell) { cell.borrow(); } || requires(Cell& cell) { cell.borrow_mut(); } ||
    requires(Cell& cell) { cell.replace(8); } || requires(Cell& cell) { cell.swap(cell); };

}  // namespace

TEST_CASE("1g.13 Only the token of its own brand opens a cell, const or not", "[1g.13]") {
  check_key<OwnToken&>("the token", Right::write);
  check_key<const OwnToken&>("the token as const", Right::read);
  check_key<ForeignToken&>("a token of another brand", Right::none);
  check_key<const ForeignToken&>("a const token of another brand", Right::none);
  check_key<Lookalike&>("no Token, but has a member type `brand`", Right::none);
  check_key<int>("an int", Right::none);
  check_key<const std::source_location&>("a std::source_location", Right::none);
  testkit::step("ask whether a cell opens without any token");
  CHECK_FALSE(kOpensWithoutToken<OwnCell>);
  // The contract of into_inner: "the caller owns the cell and gives it up".
  testkit::step("ask whether into_inner compiles on a cell that is not given up, or is const");
  CHECK_FALSE(kGivesUp<OwnCell&>);
  CHECK_FALSE(kGivesUp<const OwnCell&&>);
  testkit::step("ask whether borrow gives write access to a cell that is not const");
  using Read = decltype(std::declval<OwnCell&>().borrow(std::declval<OwnToken&>()));
  CHECK(std::is_same_v<Read, const int&>);
}
