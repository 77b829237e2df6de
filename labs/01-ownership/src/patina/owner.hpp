// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 1d, first half: Owner<T> and Borrow<T>, an owner, and references that know whether the value
// still lives.
//
// Interface:
//   Owner<T>::make(arguments...)     a new T on the heap, and its owner
//   *owner, owner->member            the value; asserts if the Owner was moved from or reset
//   owner.borrow()                   a Borrow: a reference to the value, to copy and to keep
//   owner.reset()                    destroys the value now
//   borrow.is_alive()                does the value still live?
//   *borrow, borrow->member          the value; asserts if it has died
//
// Invariants: the value dies with its Owner, however many Borrows there are. A Borrow keeps nothing
// alive, and never gives access to a dead value: every use checks, in O(1), and a dead value never
// looks alive because its memory is used again. Moving the Owner moves only the ownership: the
// value stays at its address, and its Borrows stay valid.
// Thread rule: an Owner and all its Borrows belong to one thread (task 1f says so to the compiler).
// See also: Chromium's raw_ptr and WeakPtr; Rust's lifetimes, which check the same at compile time.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>

#include <concepts>
#include <cstddef>
#include <memory>
#include <source_location>
#include <type_traits>
#include <utility>

namespace patina {

// What an Owner and its Borrows share. It outlives the value, and is freed with the last of them.
// So a Borrow can ask at any time whether the value still lives. This struct is given; how you use
// it is up to you.
template <class T>
struct Referent {
  template <class... Arguments>
  explicit Referent(Arguments&&... arguments) {
    std::construct_at(std::addressof(value), std::forward<Arguments>(arguments)...);
  }
  ~Referent() {}

  union {
    T value;  // lives iff is_alive; the code that clears is_alive destroys the value
  };
  bool is_alive = true;
  std::size_t holders = 1;  // the Owner, until it has destroyed the value, and each Borrow
  std::source_location died_at{};  // where reset() was called; line 0 if it never was
};

// A reference that may outlive its value, and notices it. T may be const.
template <class T>
class Borrow {
  using Shared = Referent<std::remove_const_t<T>>;

 public:
  // There is no empty Borrow. A move is a copy, so a moved-from Borrow stays valid. A copy counts
  // as taken at the same line as its original, also if a conversion or an assignment made it.
  Borrow(const Borrow& other) noexcept {
    not_implemented("1d", "refer to the same value");
  }

  // A Borrow of a T converts to a Borrow of a const T.
  Borrow(const Borrow<std::remove_const_t<T>>& other) noexcept
    requires std::is_const_v<T>
  {
    not_implemented("1d", "refer to the same value, but const");
  }

  // From now on, refers to the same value as `other`.
  Borrow& operator=(const Borrow& other) noexcept {
    not_implemented("1d", "refer to the value of another Borrow");
  }

  ~Borrow() {
    not_implemented("1d", "stop referring to the value");
  }

  // Does the value still live? The answer is no as soon as its destructor has begun.
  [[nodiscard]] bool is_alive() const noexcept {
    not_implemented("1d", "tell whether the referent still lives");
  }

  // The value. REQUIRES: it lives. Otherwise this asserts, and blames the line of the reset() that
  // destroyed the value. If the value died in another way (a scope ended, the Owner was assigned
  // to), C++ does not tell the line, and the assertion blames the line where this Borrow was taken.
  // If later values were made and reset since that reset(), the assertion may blame any line.
  T& operator*() const {
    not_implemented("1d", "give access to the referent, if it lives");
  }
  T* operator->() const {
    not_implemented("1d", "give access to a member of the referent, if it lives");
  }

 private:
  template <class>
  friend class Borrow;
  template <class>
  friend class Owner;

  // How you refer to the value is up to you. The field below is one way, and you may rename it.
  Shared* shared_ = nullptr;
  std::source_location taken_at_{};

};

// The one owner of a value that others refer to.
template <class T>
class Owner {
  static_assert(std::is_object_v<T> && !std::is_array_v<T> && !std::is_const_v<T>,
                "an Owner owns one value that may change");

 public:
  // Makes a T from `arguments` in place: T need be neither copyable nor movable. The arguments are
  // forwarded to T(...), with parentheses, not braces. If T's constructor throws, nothing is leaked
  // and the exception goes to the caller.
  template <class... Arguments>
    requires std::constructible_from<T, Arguments...>
  [[nodiscard]] static Owner make(Arguments&&... arguments) {
    not_implemented("1d", "make a T on the heap and an Owner of it");
  }

  // Takes over the value, which stays at its address. Its Borrows stay valid.
  // ENSURES: `other` may only be assigned to, reset or destroyed.
  Owner(Owner&& other) noexcept {
    not_implemented("1d", "take the value over from another Owner");
  }

  // Takes the value of `other` over; the old value is destroyed once the new one is in place. An
  // Owner that is assigned to itself keeps its value.
  Owner& operator=(Owner other) noexcept {
    not_implemented("1d", "take the value over, and let the old one die");
  }

  ~Owner() {
    not_implemented("1d", "destroy the value, and leave word to those who refer to it");
  }

  // Destroys the value now. Does nothing if there is none. The value's destructor may use Borrows
  // meanwhile, but not this Owner.
  void reset(std::source_location where = std::source_location::current()) {
    not_implemented("1d", "destroy the value now, and note where");
  }

  // The value. A const Owner gives const access. REQUIRES: there is a value (asserts).
  T& operator*() {
    not_implemented("1d", "give access to the value");
  }
  const T& operator*() const {
    not_implemented("1d", "give const access to the value");
  }
  T* operator->() {
    not_implemented("1d", "give access to a member of the value");
  }
  const T* operator->() const {
    not_implemented("1d", "give const access to a member of the value");
  }

  // A reference to the value, which you may keep for as long as you like. A const Owner gives a
  // Borrow of a const T. REQUIRES: there is a value (asserts). Cost: O(1), no allocation.
  [[nodiscard]] Borrow<T> borrow(std::source_location where = std::source_location::current()) {
    not_implemented("1d", "give a reference that knows when the value dies");
  }
  [[nodiscard]] Borrow<const T> borrow(
      std::source_location where = std::source_location::current()) const {
    not_implemented("1d", "give a const reference that knows when the value dies");
  }

 private:
  // How you hold the value is up to you, too.
  Referent<T>* shared_ = nullptr;  // null once moved from or reset

};

}  // namespace patina
