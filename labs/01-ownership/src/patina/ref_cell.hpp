// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 1c, second half: RefCell<T>, a value with many readers or one writer, checked at run time.
//
// Interface:
//   borrow(), borrow_mut()             a guard that reads, a guard that writes; asserts on conflict
//   try_borrow(), try_borrow_mut()     the same, or nothing on conflict
//   with(f), with_mut(f)               calls f with the value, borrowed for as long as f runs
//   replace(value)                     puts `value` in and gives the old one back
//   std::move(cell).into_inner()       gives up the value
//   *guard, guard->member              the value; const if the guard is a Ref
//   std::move(guard).map(f)            a guard of a part: f takes the value and returns the part
//
// Invariants: while a Ref lives the value does not change and no RefMut lives; while a RefMut lives
// it is the only way to the value. A borrow ends when its guard dies; a moved-from guard ends
// nothing. The cell outlives its guards, stays where it is, and is never destroyed borrowed.
// Blame: callers never pass `where`, the line of their call. A conflict blames the line of the new
// borrow. It also names the line of the first borrow since the cell was last free. Operators and
// map() have no `where`, so they blame a line of this file.
// Cost: one or two comparisons and one store to borrow, and one store to release. Without NDEBUG
// the cell also stores that line: its use needs the same #ifndef.
// Thread rule: one thread at a time, even for what is const (task 1f says so to the compiler).
// See also: Rust's std::cell::RefCell.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>

#include <concepts>
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <source_location>
#include <string>
#include <type_traits>
#include <utility>

namespace patina {

// The current borrows of a cell. Given.
template <class Count>
struct Borrows {
  static_assert(std::signed_integral<Count>, "the sign tells readers from writers");
  Count count = 0;  // n > 0: n readers; n < 0: -n writers; 0: free
#ifndef NDEBUG
  std::source_location first_taken_at{};  // the line of the first borrow since `count` was zero
#endif
};

// One counted borrow: kStep is +1 for a reader and -1 for a writer. There can be several writers at
// once only as parts of one RefMut that was split (task 1h).
template <class Count, int kStep>
class Lease {
 public:
  // Counts one more borrow. REQUIRES: the caller has checked that there is no conflict. Asserts if
  // the count is full: leaked guards count for ever, and a count that wraps would say "free".
  Lease(Borrows<Count>& borrows, const std::source_location& where) : borrows_(&borrows) {
    not_implemented("1c", "count one more borrow, and note where the first was taken");
  }

  // Takes over the borrow of `other`, which holds none afterwards. Counts nothing.
  Lease(Lease&& other) noexcept {
    not_implemented("1c", "take over the borrow of another guard");
  }

  // Takes the borrow of `other`, and ends the one held before. Self-assignment changes nothing.
  Lease& operator=(Lease other) noexcept {
    not_implemented("1c", "take over the borrow of another guard, end the present one");
  }

  // Ends the borrow, if it still holds one.
  ~Lease() {
    not_implemented("1c", "end the borrow");
  }

  Borrows<Count>* borrows() const noexcept { return borrows_; }  // null once moved from

 private:
  Borrows<Count>* borrows_ = nullptr;
};

template <class T, class Count = std::int32_t>
class RefCell;

// The right to read a value, or a part of one, for as long as the guard lives.
template <class U, class Count = std::int32_t>
class [[nodiscard]] Ref {
 public:
  Ref(Ref&&) noexcept = default;
  Ref& operator=(Ref&&) noexcept = default;

  // REQUIRES: the guard has not been moved from (asserts).
  const U& operator*() const& {
    not_implemented("1c", "give access to the value that is read");
  }
  const U* operator->() const& {
    not_implemented("1c", "give access to a member of the value that is read");
  }
  // Deleted for a temporary guard, const or not: in `auto& r = *cell.borrow();` the borrow would
  // end with the line, but r would not. Name the guard, or use with().
  // (Forbid it here: both operators.)

  // Turns the guard into one of a part of the value: `part_of` takes `const U&`, returns `Part&`.
  // It runs once. The whole value stays borrowed. REQUIRES: the guard was not moved from (asserts).
  template <class F>
    requires std::is_lvalue_reference_v<std::invoke_result_t<F, const U&>>
  auto map(F&& part_of) && -> Ref<std::remove_cvref_t<std::invoke_result_t<F, const U&>>, Count> {
    not_implemented("1c", "turn the guard into one of a part");
  }

 private:
  template <class, class>
  friend class Ref;
  template <class, class>
  friend class RefCell;
  friend struct RefAccess;
  Ref(const U& part, Lease<Count, +1> lease) noexcept
      : part_(std::addressof(part)), lease_(std::move(lease)) {}

  const U* part_;
  Lease<Count, +1> lease_;
};

// The right to change a value, or a part of one, for as long as the guard lives. The guard itself
// gives the right to write, so a const RefMut still gives `U&`, as a const pointer does.
template <class U, class Count = std::int32_t>
class [[nodiscard]] RefMut {
 public:
  RefMut(RefMut&&) noexcept = default;
  RefMut& operator=(RefMut&&) noexcept = default;

  // REQUIRES: the guard has not been moved from (asserts).
  U& operator*() const& {
    not_implemented("1c", "give access to the value that is changed");
  }
  U* operator->() const& {
    not_implemented("1c", "give access to a member of the value that is changed");
  }
  // Deleted for a temporary guard, as in Ref.
  // (Forbid it here: both operators.)

  // Turns the guard into one of a part of the value: `part_of` takes `U&` and returns `Part&`.
  // It runs once. The whole value stays borrowed. REQUIRES: the guard was not moved from (asserts).
  template <class F>
    requires std::is_lvalue_reference_v<std::invoke_result_t<F, U&>>
  auto map(F&& part_of) && -> RefMut<std::remove_reference_t<std::invoke_result_t<F, U&>>, Count> {
    not_implemented("1c", "turn the guard into one of a part");
  }

 private:
  template <class, class>
  friend class RefMut;
  template <class, class>
  friend class RefCell;
  friend struct RefAccess;
  RefMut(U& part, Lease<Count, -1> lease) noexcept
      : part_(std::addressof(part)), lease_(std::move(lease)) {}

  U* part_;
  Lease<Count, -1> lease_;
};

template <class T, class Count>
class RefCell {
 public:
  // Code with a `const RefCell&` may borrow, even to write: const here means "shared", not "never
  // changes", and the count keeps readers and writers apart.
  using value_type = T;

  explicit RefCell(T value) : value_(std::move(value)) {}

  // A T made in place from `arguments`: it need be neither copyable nor movable.
  template <class... Arguments>
    requires std::constructible_from<T, Arguments...>
  explicit RefCell(std::in_place_t, Arguments&&... arguments)
      : value_(std::forward<Arguments>(arguments)...) {}

  // A cell can't be copied or moved: its guards point to it. into_inner() moves its value out.
  RefCell(const RefCell&) = delete;
  RefCell& operator=(const RefCell&) = delete;

  // REQUIRES: nobody borrows the value (asserts, and blames the line that borrowed it).
  ~RefCell() {
    not_implemented("1c", "refuse to die while somebody borrows the value");
  }

  // The value, to read. REQUIRES: there is no writer. Otherwise asserts and blames `where`, and the
  // message names the line that borrowed the cell, as "file:line".
  Ref<T, Count> borrow(std::source_location where = std::source_location::current()) const {
    not_implemented("1c", "borrow the value to read it");
  }

  // The value, to change. REQUIRES: nobody reads and nobody writes (asserts as borrow() does).
  RefMut<T, Count> borrow_mut(std::source_location where = std::source_location::current()) const {
    not_implemented("1c", "borrow the value to change it");
  }

  // Returns a guard to read with, or nothing while somebody writes. Asserts if the count is full.
  [[nodiscard]] std::optional<Ref<T, Count>> try_borrow(
      std::source_location where = std::source_location::current()) const {
    not_implemented("1c", "borrow the value to read it, if nobody writes");
  }

  // Returns a guard to write with, or nothing while somebody reads or writes.
  [[nodiscard]] std::optional<RefMut<T, Count>> try_borrow_mut(
      std::source_location where = std::source_location::current()) const {
    not_implemented("1c", "borrow the value to change it, if nobody borrows it");
  }

  // Calls `f` with `const T&` and returns, by value, what it returns. The value is borrowed until
  // `f` is left, by return or by exception. REQUIRES: as borrow().
  template <class F>
  auto with(F&& f, std::source_location where = std::source_location::current()) const
      -> std::remove_cvref_t<std::invoke_result_t<F, const T&>> {
    not_implemented("1c", "call f with the value, borrowed to be read");
  }

  // Does the same with `T&`. REQUIRES: as borrow_mut().
  template <class F>
  auto with_mut(F&& f, std::source_location where = std::source_location::current()) const
      -> std::remove_cvref_t<std::invoke_result_t<F, T&>> {
    not_implemented("1c", "call f with the value, borrowed to be changed");
  }

  // Moves `value` in, and returns the old value by a move. REQUIRES: as borrow_mut().
  T replace(T value, std::source_location where = std::source_location::current()) const {
    not_implemented("1c", "put a new value in and give the old one back");
  }

  // Moves the value out. REQUIRES: as borrow_mut().
  [[nodiscard]] T into_inner(std::source_location where = std::source_location::current()) && {
    not_implemented("1c", "give up the value");
  }

  // There is no get_mut(): it would need Rust's compiler, for which a `&mut` is the only reference.

 private:
  mutable T value_;
  mutable Borrows<Count> borrows_;

};

// The access that task 1h needs to split a guard. Given. It can't check that the two parts do not
// overlap: the caller must make sure of that.
struct RefAccess {
  // A second guard of the borrow that `guard` holds, on `part` of its value. It counts as one more
  // borrow. REQUIRES: `guard` has not been moved from.
  template <class U, class Count, class Part>
  static Ref<Part, Count> another(const Ref<U, Count>& guard, const Part& part,
                                  std::source_location where = std::source_location::current()) {
    return {part, Lease<Count, +1>(live(guard, where), where)};
  }
  template <class U, class Count, class Part>
  static RefMut<Part, Count> another(const RefMut<U, Count>& guard, Part& part,
                                     std::source_location where = std::source_location::current()) {
    return {part, Lease<Count, -1>(live(guard, where), where)};
  }

 private:
  template <template <class, class> class Guard, class U, class Count>
  static Borrows<Count>& live(const Guard<U, Count>& guard, const std::source_location& where) {
    Borrows<Count>* const borrows = guard.lease_.borrows();
    if (borrows == nullptr) fail_assertion("a guard is not used after it was moved from", where);
    return *borrows;
  }
};

}  // namespace patina
