// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 1c, first half: Cell<T>, a value that everybody who can see it may change.
//
// Interface:
//   Cell<T>(value)      a cell that holds `value`
//   get()               a copy of the value, where copying runs no code of T's
//   set(value)          puts `value` in and destroys the old one
//   replace(value)      puts `value` in and gives the old one back
//   take()              puts a fresh T in and gives the old one back
//   swap(other)         exchanges the values of two cells
//
// Invariants: no reference to the value ever leaves the cell, so nobody can hold a reference while
// the value changes. So the cell needs no counts and no checks, and is as small as its value. T's
// own code (a destructor, a move) may use this same cell at any time, and always finds a live value
// in it. Only get() copies a value; the other functions move it.
// Thread rule: one thread at a time, even for what is const (task 1f says so to the compiler).
// See also: Rust's std::cell::Cell; C++ has `mutable`, which checks nothing.
#pragma once

#include <patina/base/not_implemented.hpp>

#include <concepts>
#include <type_traits>
#include <utility>

namespace patina {

template <class T>
class Cell {
  static_assert(!std::is_reference_v<T>, "a Cell holds a value, not a reference");

 public:
  explicit Cell(T value) noexcept(std::is_nothrow_move_constructible_v<T>)
      : value_(std::move(value)) {}

  // A cell can't be copied or moved, because others find it by its address. Its value can be moved
  // out.
  Cell(const Cell&) = delete;
  Cell& operator=(const Cell&) = delete;

  // Returns a copy of the value. It exists only if T is trivially copyable (Rust says `Copy`). Any
  // other copy constructor is code of its own, and could call set() on the value that is being
  // copied.
  [[nodiscard]] T get() const
    requires std::is_trivially_copyable_v<T>
  {
    not_implemented("1c", "copy the value of the cell");
  }

  // Puts `value` in, and only then destroys the old value.
  void set(T value) const {
    not_implemented("1c", "put a new value into the cell, destroy the old one last");
  }

  // Puts `value` in and returns the old one.
  [[nodiscard]] T replace(T value) const {
    not_implemented("1c", "put a new value into the cell and give the old one back");
  }

  // Puts a default T in and returns the old value.
  [[nodiscard]] T take() const
    requires std::default_initializable<T>
  {
    not_implemented("1c", "leave a default value in the cell and give the old one back");
  }

  // Exchanges the values of both cells; a cell may be swapped with itself.
  void swap(const Cell& other) const {
    not_implemented("1c", "exchange the values of two cells");
  }

 private:
  mutable T value_;  // const here means "shared", not "never changes"
};

}  // namespace patina
