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

// BEGIN SOLUTION(1g)
// STUB: // Much of this task is what does not compile. Delete this line when you begin.
// STUB: PATINA_TODO(1g);
// END SOLUTION

template <class Brand>
class Token;

// Calls `f` once, with the token of a brand that is f's own type, and returns by value what f
// returns. The token is destroyed when f ends, by return or by exception. REQUIRES: no token of
// this brand exists in any thread (asserts, and blames the caller's line).
template <class F>
auto with_token(F&& f, std::source_location where = std::source_location::current())
    -> std::remove_cvref_t<std::invoke_result_t<F, Token<std::remove_cvref_t<F>>&>> {
  // BEGIN SOLUTION(1g)
  // STUB: not_implemented("1g", "make a token and call f with it");
  Token<std::remove_cvref_t<F>> token(where);
  return std::invoke(std::forward<F>(f), token);
  // END SOLUTION
}

// The permission for all cells of a brand. It is unique: only with_token makes tokens, one at a
// time for each brand, and a token can't be copied, moved or assigned to.
template <class Brand>
class Token {
 public:
  using brand = Brand;

  // BEGIN SOLUTION(1g)
  // STUB: // (As it stands, everybody makes and copies tokens.)
  Token(const Token&) = delete;  // this also removes the move and default constructors
  Token& operator=(const Token&) = delete;
  ~Token() { is_in_use.store(false, std::memory_order_release); }

 private:
  template <class F>
  friend auto with_token(F&& f, std::source_location where)
      -> std::remove_cvref_t<std::invoke_result_t<F, Token<std::remove_cvref_t<F>>&>>;

  // The flag is atomic, because two threads may enter the same function. Acquire and release make
  // sure that the next holder of the brand sees all earlier changes to its cells.
  explicit Token(const std::source_location& where) {
    if (is_in_use.exchange(true, std::memory_order_acquire)) [[unlikely]]
      fail_assertion("a brand has one token at a time", where);
  }

  static inline constinit std::atomic<bool> is_in_use = false;
  // END SOLUTION
};

// A value that can be reached only with the token of its brand.
template <class T, class Brand>
class GhostCell {
 public:
  explicit GhostCell(T value) : value_(std::move(value)) {}
  GhostCell(T value, const Token<Brand>&) : value_(std::move(value)) {}

  // A cell can't be copied, moved or assigned to, because others find it by its address, with a
  // `const GhostCell*`.
  // BEGIN SOLUTION(1g)
  // STUB: // (As it stands, cells are copied.)
  GhostCell(const GhostCell&) = delete;
  GhostCell& operator=(const GhostCell&) = delete;
  // END SOLUTION

  // borrow: takes the token of this brand, which may be const, and gives `const T&`. borrow_mut:
  // takes the token of this brand, which must not be const, and gives `T&`. Both work on a const
  // cell, because the token gives the permission. They do not work on a temporary cell, const or
  // not, because its value is destroyed with it, and not with a token of another brand.
  // BEGIN SOLUTION(1g)
  // STUB: // (As they stand, they take anything. Give them the parameter that the contract asks.)
  // STUB: template <class Anything>
  // STUB: const T& borrow(Anything&&) const {
  // STUB:   not_implemented("1g", "let the value be read by who has the token");
  // STUB: }
  // STUB: template <class Anything>
  // STUB: T& borrow_mut(Anything&&) const {
  // STUB:   not_implemented("1g", "let the value be changed by who may change the token");
  // STUB: }
  const T& borrow(const Token<Brand>&) const& { return value_; }
  const T& borrow(const Token<Brand>&) const&& = delete;
  T& borrow_mut(Token<Brand>&) const& { return value_; }
  T& borrow_mut(Token<Brand>&) const&& = delete;
  // END SOLUTION

  // Moves `value` in, and returns the old value by a move. Takes the token as borrow_mut does.
  // BEGIN SOLUTION(1g)
  // STUB: template <class Anything>
  // STUB: T replace(T value, Anything&&) const {
  // STUB:   not_implemented("1g", "put a new value in and give the old one back");
  // STUB: }
  T replace(T value, Token<Brand>& token) const {
    return std::exchange(borrow_mut(token), std::move(value));
  }
  // END SOLUTION

  // Exchanges the values of two cells of one brand, by moves; a cell may be swapped with itself.
  // Takes the token as borrow_mut does.
  // BEGIN SOLUTION(1g)
  // STUB: template <class Anything>
  // STUB: void swap(const GhostCell& other, Anything&&) const {
  // STUB:   not_implemented("1g", "exchange the values of two cells");
  // STUB: }
  void swap(const GhostCell& other, Token<Brand>& token) const {
    std::swap(borrow_mut(token), other.borrow_mut(token));
  }
  // END SOLUTION

  // Moves the value out. This needs no token: the caller owns the cell and gives it up, so nobody
  // else can see it.
  [[nodiscard]] T into_inner() && {
    // BEGIN SOLUTION(1g)
    // STUB: not_implemented("1g", "give up the value");
    return std::move(value_);
    // END SOLUTION
  }

 private:
  mutable T value_;
};

}  // namespace patina
