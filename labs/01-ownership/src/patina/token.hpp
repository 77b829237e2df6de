// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 1g (stretch): Token<Brand> and GhostCell<T, Brand>, a permission that the compiler checks.
//
// Interface:
//   with_token([](auto& token) {...})   makes the one token of a new brand, for as long as f runs
//   GhostCell cell(value, token)        a cell of that token's brand
//   cell.borrow(token)                  `const T&`: a const token is enough to read every cell
//   cell.borrow_mut(token)              `T&`: only a non-const token can change a cell
//   std::move(cell).into_inner()        gives up the value
//
// Invariants: at every moment at most one token of a brand exists. Without the token nobody can
// reach the value of a cell, and with a `const Token&` nobody can change it. A cell is as small as
// its value, and has no counts: a RefCell checks each borrow at run time, while here the compiler
// checks them. C++ can't express two things. First, a brand is the type of the function given to
// with_token, so calling the same function twice gives the same brand; a second token of a brand in
// use asserts. Second, a borrowed `const T&` can still be used after a later line has changed the
// value; Rust ties the reference to the token.
// Thread rule: the cells of a brand belong to the thread that holds the token.
// See also: Yanovski, Dang, Jung, Dreyer, "GhostCell: Separating Permissions from Data in Rust",
// ICFP 2021; the crate ghost-cell.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>

#include <atomic>
#include <concepts>
#include <functional>
#include <source_location>
#include <type_traits>
#include <utility>

namespace patina {

// Much of this task is what does not compile. Delete this line when you begin.
PATINA_TODO(1g);

template <class Brand>
class Token;

// Calls `f` once, with the token of a brand that is f's own type, and returns by value what f
// returns. The token is destroyed when f ends, by return or by exception. REQUIRES: no token of
// this brand exists in any thread (asserts, and blames the caller's line).
template <class F>
auto with_token(F&& f, std::source_location where = std::source_location::current())
    -> std::remove_cvref_t<std::invoke_result_t<F, Token<std::remove_cvref_t<F>>&>> {
  not_implemented("1g", "make a token and call f with it");
}

// The permission for all cells of a brand. It is unique: only with_token makes tokens, one at a
// time for each brand, and a token can't be copied, moved or assigned to.
template <class Brand>
class Token {
 public:
  using brand = Brand;

  // (As it stands, everybody makes and copies tokens.)
};

// A value that can be reached only with the token of its brand.
template <class T, class Brand>
class GhostCell {
 public:
  explicit GhostCell(T value) : value_(std::move(value)) {}
  GhostCell(T value, const Token<Brand>&) : value_(std::move(value)) {}

  // A cell can't be copied, moved or assigned to, because others find it by its address, with a
  // `const GhostCell*`.
  // (As it stands, cells are copied.)

  // borrow: takes the token of this brand, which may be const, and gives `const T&`. borrow_mut:
  // takes the token of this brand, which must not be const, and gives `T&`. Both work on a const
  // cell, because the token gives the permission. They do not work on a temporary cell, const or
  // not, because its value is destroyed with it, and not with a token of another brand.
  // (As they stand, they take anything. Give them the parameter that the contract asks.)
  template <class Anything>
  const T& borrow(Anything&&) const {
    not_implemented("1g", "let the value be read by who has the token");
  }
  template <class Anything>
  T& borrow_mut(Anything&&) const {
    not_implemented("1g", "let the value be changed by who may change the token");
  }

  // Moves `value` in, and returns the old value by a move. Takes the token as borrow_mut does.
  template <class Anything>
  T replace(T value, Anything&&) const {
    not_implemented("1g", "put a new value in and give the old one back");
  }

  // Exchanges the values of two cells of one brand, by moves; a cell may be swapped with itself.
  // Takes the token as borrow_mut does.
  template <class Anything>
  void swap(const GhostCell& other, Anything&&) const {
    not_implemented("1g", "exchange the values of two cells");
  }

  // Moves the value out. This needs no token: the caller owns the cell and gives it up, so nobody
  // else can see it.
  [[nodiscard]] T into_inner() && {
    not_implemented("1g", "give up the value");
  }

 private:
  mutable T value_;
};

}  // namespace patina
